package org.clusterwright.tests.export;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.bundle.export.BundleExport;
import org.clusterwright.core.bundle.export.BundleRequest;
import org.clusterwright.core.bundle.export.SecretSeal;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Tool;
import org.eclipse.core.runtime.NullProgressMonitor;
import org.eclipse.packager.rpm.RpmVersion;
import org.eclipse.packager.rpm.build.RpmBuilder;

/** Requests and exports for tests. */
final class Exports {
	/** The time of a design of version 8. */
	static final long TIME = 1_262_304_008L;

	private Exports() {
	}

	static BundleRequest tutorial(Path directory, BundleFormat format) {
		return request(Designs.tutorial(), Designs.FORMATS, directory, format);
	}

	static BundleRequest request(String text, List<NativeFormat> formats, Path directory, BundleFormat format) {
		ParsedDesign checked = Designs.LANGUAGE.validate(text);
		// Small designs for tests of what happens to files need not please all rules.
		ParsedDesign design = new ParsedDesign(checked.text(), checked.root(), checked.findings().stream().filter(f -> !f.isError()).toList(), checked.resource());
		Plan plan = (Plan) new Planner(s -> formats).plan(Stacks.effective(design.root().orElseThrow()), List.of());
		return new BundleRequest("an-clusterA.cluster", design, plan, List.of(), format, directory, Optional.empty(), Optional.empty(), TIME);
	}

	static BundleRequest to(BundleRequest request, Path directory, BundleFormat format) {
		return new BundleRequest(request.fileName(), request.design(), request.plan(), request.nodes(), format, directory, request.packages(), request.seal(), request.time());
	}

	static BundleRequest of(BundleRequest request, List<String> nodes) {
		return new BundleRequest(request.fileName(), request.design(), request.plan(), nodes, request.format(), request.directory(), request.packages(), request.seal(), request.time());
	}

	static BundleRequest withPackages(BundleRequest request, Path packages) {
		return new BundleRequest(request.fileName(), request.design(), request.plan(), request.nodes(), request.format(), request.directory(), Optional.of(packages), request.seal(),
				request.time());
	}

	static BundleRequest sealed(BundleRequest request, SecretSeal seal) {
		return new BundleRequest(request.fileName(), request.design(), request.plan(), request.nodes(), request.format(), request.directory(), request.packages(), Optional.of(seal),
				request.time());
	}

	static BundleExport.Result.Written write(BundleRequest request) throws IOException {
		return assertInstanceOf(BundleExport.Result.Written.class, BundleExport.write(request, Optional.empty(), new NullProgressMonitor()).result());
	}

	static String refusal(BundleRequest request) throws IOException {
		return assertInstanceOf(BundleExport.Result.Refused.class, BundleExport.write(request, Optional.empty(), new NullProgressMonitor()).result()).reason();
	}

	/** An empty directory with what the archive holds, unpacked by a program of the system. */
	static Path unpacked(Path archive, String... program) throws IOException {
		Path directory = Files.createTempDirectory(archive.getParent().getParent(), "unpacked");
		Tool.run(directory, Stream.concat(Stream.of(program), Stream.of("-xzf", archive.toString())).toArray(String[]::new)).assertOk();
		return directory;
	}

	/** Paths below a directory to contents, one character a byte. */
	static TreeMap<String, String> tree(Path top) throws IOException {
		TreeMap<String, String> tree = new TreeMap<>();
		if (Files.exists(top)) {
			try (Stream<Path> all = Files.walk(top)) {
				for (Path path : all.filter(p -> Files.isRegularFile(p, LinkOption.NOFOLLOW_LINKS)).toList()) {
					tree.put(top.relativize(path).toString(), Files.readString(path, StandardCharsets.ISO_8859_1));
				}
			}
		}
		return tree;
	}

	/** A package without files. */
	static Path rpm(Path directory, String file, String name, String release, String architecture) throws IOException {
		Path path = Files.createDirectories(directory).resolve(file);
		try (RpmBuilder rpm = new RpmBuilder(name, new RpmVersion(null, "1", release), architecture, path)) {
			rpm.build();
		}
		return path;
	}
}
