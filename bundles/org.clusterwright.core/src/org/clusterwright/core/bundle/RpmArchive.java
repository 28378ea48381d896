package org.clusterwright.core.bundle;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import org.apache.commons.compress.archivers.cpio.CpioArchiveEntry;
import org.apache.commons.compress.archivers.cpio.CpioArchiveInputStream;
import org.clusterwright.core.output.write.FlushedDirectory;
import org.eclipse.core.runtime.IProgressMonitor;
import org.eclipse.packager.rpm.RpmTag;
import org.eclipse.packager.rpm.RpmVersion;
import org.eclipse.packager.rpm.build.BuilderContext;
import org.eclipse.packager.rpm.build.BuilderOptions;
import org.eclipse.packager.rpm.build.DigestAlgorithm;
import org.eclipse.packager.rpm.build.FileInformation;
import org.eclipse.packager.rpm.build.RpmBuilder;
import org.eclipse.packager.rpm.coding.PayloadCoding;
import org.eclipse.packager.rpm.deps.Dependencies;
import org.eclipse.packager.rpm.deps.Dependency;
import org.eclipse.packager.rpm.deps.RpmDependencyFlags;
import org.eclipse.packager.rpm.parse.RpmInputStream;

/**
 * Writes a bundle as an RPM package that only lies there: its files are below /usr/share/clusterwright, and it has no scriptlets, since the real files belong to other
 * packages. XZ, which EL6 knows and which is Java here, so that the bytes do not depend on the JDK.
 */
public final class RpmArchive {
	static final String TOP = "/usr/share/clusterwright";
	private static final int DIRECTORY_MODE = 0755;
	private static final String XZ_LEVEL = "2";
	/** What the rpm of the node must know. The library would write the last one without "rpmlib", and no rpm would install that. */
	private static final List<Dependency> FEATURES = List.of(feature("CompressedFileNames", "3.0.4-1"), feature("FileDigests", "4.6.0-1"),
			feature("PayloadFilesHavePrefix", "4.0-1"), feature("PayloadIsXz", "5.2-1"));

	private RpmArchive() {
	}

	/** What an RPM says of itself. {@code name} is of what it is, {@code version} the design's config_version, {@code time} in seconds since 1970. */
	public record Labels(String cluster, String name, long version, long time) {
		/** A name of a package may hold fewer characters than that of a node. */
		String packageName() {
			return ("clusterwright-" + name).replaceAll("[^A-Za-z0-9._+-]", "-");
		}
	}

	/** Where the files of a bundle lie on the node. No two packages share one, so each can be upgraded alone. */
	public static String directory(String cluster, String top) {
		return TOP + "/" + cluster + "/" + top;
	}

	/** One file at the top of the bundle in a package that was written here. */
	static Optional<String> text(InputStream file, String name) throws IOException {
		Pattern path = Pattern.compile("\\.?" + TOP + "/[^/]+/[^/]+/" + Pattern.quote(name));
		try (RpmInputStream rpm = new RpmInputStream(file)) {
			// The payload is opened only once the headers have been read.
			rpm.getPayloadHeader();
			CpioArchiveInputStream files = rpm.getCpioStream();
			if (files == null) {
				throw new IOException("not a package");
			}
			for (CpioArchiveEntry entry = files.getNextEntry(); entry != null; entry = files.getNextEntry()) {
				if (path.matcher(entry.getName()).matches()) {
					return BundleArchive.read(files);
				}
			}
			return Optional.empty();
		}
	}

	private static Dependency feature(String name, String version) {
		return new Dependency("rpmlib(" + name + ")", version, RpmDependencyFlags.LESS, RpmDependencyFlags.EQUAL, RpmDependencyFlags.RPMLIB);
	}

	public static void write(Path target, Bundle bundle, Labels labels, IProgressMonitor monitor) throws IOException {
		BuilderOptions options = new BuilderOptions();
		options.setFileDigestAlgorithm(DigestAlgorithm.SHA256);
		options.setPayloadCoding(PayloadCoding.XZ);
		options.setPayloadFlags(XZ_LEVEL);
		options.setOpenOptions(new StandardOpenOption[] {StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW});
		try (RpmBuilder rpm = new RpmBuilder(labels.packageName(), new RpmVersion(null, String.valueOf(labels.version()), release(bundle)), "noarch", target, options)) {
			describe(rpm, labels, directory(labels.cluster(), bundle.top()));
			fill(rpm.newContext(), bundle, labels, monitor);
			rpm.build();
		}
	}

	/** With another content it is another package, also where the design's version is still the same: rpm would say that it is installed already. */
	private static String release(Bundle bundle) {
		return "1." + bundle.sha256().substring(0, 8);
	}

	private static void describe(RpmBuilder rpm, Labels labels, String directory) {
		RpmBuilder.PackageInformation about = rpm.getInformation();
		about.setSummary("Clusterwright bundle " + labels.name());
		about.setDescription("Configuration files, setup scripts and documentation for " + labels.name() + ", version " + labels.version()
				+ ".\nInstalling this package changes nothing on the node. For the next steps, see\n" + directory + "/runbook.html.");
		about.setLicense("Not to be distributed");
		about.setGroup("System Environment/Base");
		about.setVendor("Clusterwright");
		about.setBuildHost("localhost");
		rpm.setHeaderCustomizer(h -> {
			h.putInt(RpmTag.BUILDTIME, (int) labels.time());
			Dependencies.putRequirements(h, FEATURES);
		});
	}

	private static void fill(BuilderContext context, Bundle bundle, Labels labels, IProgressMonitor monitor) throws IOException {
		Instant time = Instant.ofEpochSecond(labels.time());
		String top = directory(labels.cluster(), bundle.top());
		for (int slash = TOP.length(); slash > 0; slash = top.indexOf('/', slash + 1)) {
			context.addDirectory(top.substring(0, slash), (name, source, type) -> information(DIRECTORY_MODE, time));
		}
		context.addDirectory(top, (name, source, type) -> information(DIRECTORY_MODE, time));
		for (String directory : bundle.directories()) {
			context.addDirectory(top + "/" + directory, (name, source, type) -> information(DIRECTORY_MODE, time));
		}
		for (BundleEntry entry : bundle.entries()) {
			FlushedDirectory.checkCancelled(monitor);
			switch (entry.content()) {
				case BundleEntry.Content.Bytes b -> context.addFile(top + "/" + entry.path(), b.bytes(), (name, source, type) -> information(entry.mode(), time));
				case BundleEntry.Content.OnDisk d -> context.addFile(top + "/" + entry.path(), d.file(), (name, source, type) -> information(entry.mode(), time));
			}
		}
	}

	private static FileInformation information(int mode, Instant time) {
		FileInformation information = new FileInformation();
		information.setTimestamp(time);
		information.setUser("root");
		information.setGroup("root");
		information.setMode((short) mode);
		return information;
	}
}
