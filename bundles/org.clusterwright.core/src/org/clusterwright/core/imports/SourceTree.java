package org.clusterwright.core.imports;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.cibtext.CibText;
import org.clusterwright.formats.imports.FileOwners;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.stacks.NativeFormats;
import org.clusterwright.formats.stacks.StackDetection;
import org.clusterwright.model.effective.Stack;
import org.clusterwright.model.stack.Stacks;

/** Collects the configuration files of a folder, an archive or a running node, and works out where each machine's root is. Entries are paths inside the source, starting with a slash. */
final class SourceTree {
	/** For any file but a CIB. */
	private static final int MAX_FILE_BYTES = 2 << 20;
	private static final String TOO_LARGE = "larger than " + (MAX_FILE_BYTES >> 20) + " MiB, which is too large for a configuration file";
	/** Directories of a root that hold samples and chroots rather than the machine's configuration. */
	static final Set<String> NOT_CONFIGURATION = Set.of("usr", "var", "opt", "home", "root", "tmp", "mnt", "media", "srv", "lib", "lib64", "sys", "dev", "run", "boot");

	/** The exceptions: the live CIB, the guests of a cluster without a shared file system, and open-iscsi's records. */
	static final List<String> BELOW_VAR = List.of("var/lib/pacemaker/cib/", "var/lib/libvirt/cluster/", "var/lib/iscsi/nodes/");
	/** Files that matter to a cluster, but that no format reads. */
	private static final Pattern RELEVANT = Pattern.compile("/etc/(?:(?:cluster|corosync|pacemaker|booth|drbd\\.d|dlm)/.*[^/]|exports|(?:resolv|ntp|chrony|chrony/chrony)\\.conf"
			+ "|(?:sysconfig|default)/(?:corosync|pacemaker|dlm|libvirt-guests)|iscsi/\\w+\\.\\w+|libvirt/(?:libvirtd|qemu)\\.conf|netplan/.+)");
	/** A CIB or corosync.conf that somebody has saved under a name of their own, at the top of a folder or archive. */
	private static final Pattern LOOSE = Pattern.compile("(?:/(?!etc/)[^/]+)?/[^/]+\\.(?:xml|conf|cib)");
	private static final int MAX_TOTAL_BYTES = 16 << 20;
	private static final int MOST_FILES = 10_000;
	private static final int MOST_ENTRIES = 1_000_000;
	private static final int LONGEST_PATH = 4096;
	private static final List<String> TOP_DIRECTORIES = List.of("/.clusterwright/", "/sos_commands/", "/etc/", "/proc/", "/shared/", "/sbin/", "/var/lib/");
	private static final Pattern ETC_DIRECTORY = Pattern.compile("(?s)/(?:sysconfig|drbd\\.d|lvm|udev|modprobe\\.d|libvirt|NetworkManager|firewalld|systemd)/|/network/interfaces|/(?:cluster|corosync|pacemaker|dlm)/[^/]*$|/[^/]*$");
	private static final Pattern COPY = Pattern.compile("(?:~|\\.(?:bak|orig|old|rpmnew|rpmorig|rpmsave|swp|augnew|augtmp))$|/\\.clusterwright-|/\\._|/sysconfig/networking/");

	/** The source is too large, or the user cancelled: unlike a damaged file, this ends the import. */
	static final class Aborted extends IOException {
		private static final long serialVersionUID = 1L;

		Aborted(String message) {
			super(message);
		}
	}

	record Location(String root, String path) {
	}

	private final List<ImportableFormat> formats = NativeFormats.importable();
	private final String source;
	private final Optional<String> node;
	/** Sorted, so that a folder and its archive give the same design. */
	private final SortedMap<String, FoundFile> files = new TreeMap<>();
	private final Set<String> loose = new HashSet<>();
	private Consumer<String> seen = name -> { };
	private int entries;
	private long bytes;
	private boolean statusSkipped;
	private byte[] lastLarge;

	SourceTree(String source, Optional<String> node) {
		this.source = source.equals("/") ? "" : source;
		this.node = node;
	}

	/** Gets the name of every file, whether it is read or not. */
	void tell(Consumer<String> listener) {
		seen = listener;
	}

	/** Call this once for each entry. */
	boolean wants(String entry) throws Aborted {
		if (Thread.currentThread().isInterrupted()) {
			throw new Aborted("cancelled");
		}
		if (++entries > MOST_ENTRIES) {
			throw tooMuch();
		}
		if (entry.length() <= LONGEST_PATH && !entry.endsWith("/")) {
			seen.accept(source + entry);
		}
		if (entry.length() > LONGEST_PATH || COPY.matcher(entry).find()) {
			return false;
		}
		String path = locate(entry).path();
		boolean wanted = FileOwners.namesTheMachine(path) || StackDetection.namesTheSystem(path) || formats.stream().anyMatch(f -> f.wants(path))
				|| CibText.wants(path);
		if (!wanted && !isRelevant(path) && LOOSE.matcher(entry).matches()) {
			loose.add(entry);
			return true;
		}
		if (!wanted && isRelevant(path)) {
			skip(entry, path.startsWith("/etc/netplan/") ? "not read: netplan reads only files whose names end in .yaml"
					: "not read: a design does not describe this file, so copy it to new nodes yourself");
		}
		return wanted;
	}

	private static boolean isRelevant(String path) {
		Stack.Programs daemons = Stacks.usual().programs();
		return RELEVANT.matcher(path).matches() || Stream.of(daemons.membership(), daemons.services()).anyMatch(name -> path.equals("/etc/sysconfig/" + name));
	}

	/** Reads a file, up to one byte more than is allowed. A large CIB loses its status. */
	byte[] read(InputStream in) throws IOException {
		byte[] content = in.readNBytes(MAX_FILE_BYTES + 1);
		if (content.length > LargeCib.WHOLE_BYTES && LargeCib.isCib(content)) {
			byte[] rest = in.readNBytes(LargeCib.MAX_BYTES + 1 - content.length);
			byte[] more = ByteBuffer.allocate(content.length + rest.length).put(content).put(rest).array();
			content = LargeCib.withoutStatus(more);
			statusSkipped |= content != more;
		}
		// The nodes of a cluster have the same CIB.
		bytes += content.length > LargeCib.WHOLE_BYTES && Arrays.equals(content, lastLarge) ? content.length / 16 : content.length;
		lastLarge = content.length > LargeCib.WHOLE_BYTES && LargeCib.isCib(content) ? content : lastLarge;
		if (bytes > MAX_TOTAL_BYTES) {
			throw tooMuch();
		}
		return content;
	}

	boolean hasSkippedStatus() {
		return statusSkipped;
	}

	static Optional<String> whyTooLarge(byte[] content) {
		if (LargeCib.isCib(content)) {
			return Optional.of("a CIB with a configuration of more than " + (LargeCib.MAX_BYTES >> 20) + " MiB, which is too large for one design")
					.filter(why -> content.length > LargeCib.MAX_BYTES);
		}
		return Optional.of(TOO_LARGE).filter(why -> content.length > MAX_FILE_BYTES);
	}

	void add(String entry, byte[] content) throws Aborted {
		if (whyTooLarge(content).isPresent()) {
			skip(entry, whyTooLarge(content).get());
			return;
		}
		String text;
		try {
			text = SourceText.of(content);
		} catch (IOException e) {
			skip(entry, e.getMessage());
			return;
		}
		if (files.containsKey(entry) && !files.get(entry).text().equals(text)) {
			skip(entry + " (earlier copy)", "the source has this file more than once; the last copy was used");
		}
		put(entry, text, Optional.empty());
	}

	/** Records that an entry could not be read; an empty entry stands for the source itself. */
	void skip(String entry, String why) throws Aborted {
		put(entry, "", Optional.of(why));
	}

	List<FoundFile> files() {
		List<FoundFile> candidates = files.keySet().stream().filter(entry -> LOOSE.matcher(entry).matches()).map(files::get).toList();
		List<FoundFile> placed = placed();
		List<ImportableFormat> lacking = formats.stream().filter(ImportableFormat::listsNodes)
				.filter(format -> placed.stream().noneMatch(f -> format.wants(f.path()) && format.recognises(f))).toList();
		List<FoundFile> taken = candidates.stream().map(f -> new FoundFile(f.name(), f.path(), f.node(), f.text(), true, f.root(), f.problem()))
				.filter(f -> lacking.stream().anyMatch(format -> format.recognises(f))).toList();
		Set<String> names = taken.stream().map(FoundFile::name).collect(Collectors.toSet());
		return Stream.concat(placed.stream().filter(f -> !names.contains(f.name())), taken.stream()).toList();
	}

	private List<FoundFile> placed() {
		Set<String> roots = files.values().stream().filter(f -> f.name().startsWith(f.root() + "/etc/")).map(FoundFile::root).collect(Collectors.toSet());
		return files.keySet().stream().filter(entry -> !isCopy(entry) && !loose.contains(entry)).map(files::get).filter(f -> roots.stream().noneMatch(root -> isSample(f, root + "/"))).toList();
	}

	/** Such as cluster.conf.20130412 beside cluster.conf. */
	private boolean isCopy(String entry) {
		String original = entry.replaceFirst("(?<=\\.conf|/fstab|/hosts)[._-][^/]+$", "");
		return entry.contains("/etc/") && !original.equals(entry) && files.containsKey(original);
	}

	private static boolean isSample(FoundFile file, String root) {
		return file.name().startsWith(root) && BELOW_VAR.stream().noneMatch(directory -> file.name().startsWith(root + directory))
				&& NOT_CONFIGURATION.contains(file.name().substring(root.length()).split("/", 2)[0]);
	}

	private void put(String entry, String text, Optional<String> problem) throws Aborted {
		if (files.size() == MOST_FILES) {
			throw tooMuch();
		}
		Location location = locate(entry);
		files.put(entry, new FoundFile(source + entry, location.path(), node, text, false, source + location.root(), problem));
	}

	private Aborted tooMuch() {
		return new Aborted(source + " holds more than one cluster's worth of files; import only the /etc of each node");
	}

	/** A file outside the usual top directories is taken to be in a copy of /etc. */
	static Location locate(String entry) {
		for (String directory : TOP_DIRECTORIES) {
			int at = entry.indexOf(directory);
			if (at >= 0) {
				return new Location(entry.substring(0, at), entry.substring(at));
			}
		}
		int at = ETC_DIRECTORY.matcher(entry).results().mapToInt(m -> m.start()).findFirst().orElse(0);
		return new Location(entry.substring(0, at), "/etc" + entry.substring(at));
	}
}
