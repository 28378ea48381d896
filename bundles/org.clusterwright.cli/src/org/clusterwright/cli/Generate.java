package org.clusterwright.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

import org.clusterwright.core.files.IoMessages;
import org.clusterwright.core.imports.ImportedSecrets;
import org.clusterwright.core.output.compare.WrittenPlace;
import org.clusterwright.core.output.plan.PathGlob;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.write.BasePatcher;
import org.clusterwright.core.output.write.SecretFile;
import org.clusterwright.core.output.write.SecretInsertion;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.core.output.write.TreeFile;
import org.clusterwright.core.output.write.TreeRequest;
import org.clusterwright.core.output.write.TreeUpdate;
import org.clusterwright.core.output.write.TreeWriter;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.NativePath;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.findings.Finding;
import org.eclipse.core.runtime.NullProgressMonitor;

/** Writes the native files of a design. */
final class Generate extends Verb {
	private static final String NODE = "--node";
	private static final String ONLY = "--only";
	private static final String BASE = "--base";

	private static final String JSON = "--json";
	private static final String REPLACE_EDITED = "--replace-edited";
	private static final String FOR_COMPARISON = "--for-comparison";

	Generate() {
		super("generate", "generate the configuration files for every node");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE -o DIR [--node N] [--only GLOB] [--base ROOT] [--secrets FILE] [--replace-edited] "
				+ "[--for-comparison] [--json]")
				.operand(Choices.DESIGN)
				.text("Writes DIR/NODE/PATH, patches to DIR/NODE/.clusterwright/patches and steps to "
						+ "DIR/NODE/.clusterwright/steps, all in one atomic step. DIR can be new, empty, or earlier "
						+ "output for the same cluster. Files that you have edited or added are kept and listed.")
				.option("-o", "DIR", "output directory")
				.option("--node", "N", "only this node's files; other files are left alone")
				.option("--only", "GLOB", "only the files whose path on the node matches: /etc/drbd.d/*, *.res, "
						+ "**/cluster/**; other files are left alone")
				.flag("--replace-edited", "also replace the files that you have edited; your versions go to "
						+ "DIR/.clusterwright-edited")
				.option("--base", "ROOT", "also apply the patches to the files under ROOT and write the results")
				.option("--secrets", "FILE", "read secrets from NAME=VALUE lines in FILE (owned by you, mode 0600). "
						+ "Any others are taken from the environment (CLUSTERWRIGHT_SECRET_NAME), or left as "
						+ "@SECRET(NAME)@ with a warning. A server's file that lacks one goes to "
						+ "DIR/NODE/.clusterwright/needs-secrets/PATH. FILE may be a pipe, or - for standard input")
				.flag("--for-comparison", "write only the configuration files, even if the design is unsafe to run, "
						+ "for comparison with the files it was imported from. Passwords are read from those files. "
						+ "Never install these files")
				.flag("--json", "print problems and written files as one JSON object");
	}

	@Override
	int run(Invocation call) throws UsageException, IOException {
		Streams streams = call.streams();
		Arguments arguments = call.arguments();
		if (arguments.operands().size() != 1) {
			throw new UsageException("specify one file");
		}
		Path directory = arguments.directory();
		Optional<PathGlob> only = glob(arguments.value(ONLY));
		SecretSource secrets = secrets(arguments.value("--secrets"), streams);
		DesignInput source = DesignInput.read(arguments.operands().get(0), streams);
		boolean compared = arguments.has(FOR_COMPARISON);
		PlannedDesign whole = compared ? PlannedDesign.forComparison(source, call.language()) : PlannedDesign.of(source, call.language());
		Optional<PlannedDesign> partial = only.flatMap(whole::despiteErrors);
		PlannedDesign planned = partial.orElse(whole);
		FindingReport report = new FindingReport();
		report.add(source.name(), planned.design().findings());
		Optional<Plan> plan = planned.plan(arguments.value(NODE)).map(p -> only.map(p::only).orElse(p));
		if (plan.filter(p -> p.trees().isEmpty()).isPresent()) {
			throw new UsageException("no generated file matches " + ONLY + " " + arguments.value(ONLY).orElse(""));
		}
		warnOfMisspelled(arguments.value("--secrets"), planned.design(), streams);
		Consumer<String> reading = path -> streams.note("reading passwords from " + path + " (imported-from); do not share the generated files");
		SecretSource known = compared && plan.isPresent() ? secrets.or(new ImportedSecrets(call.language(), planned.design().root().orElseThrow(), reading)) : secrets;
		Optional<SecretInsertion> filled = plan.map(p -> SecretInsertion.into(p, known));
		filled.ifPresent(f -> report.add(source.name(), planned.design().unsilenced(SecretFindings.of(planned.design(), f))));
		plan.ifPresent(p -> report.add(source.name(), planned.sinceLastWritten(p, new WrittenPlace(directory, WrittenPlace.Shape.TREES))));
		if (!arguments.has(JSON)) {
			report.print(streams.err());
		}
		List<String> files = List.of();
		boolean refused = compared || partial.isPresent() ? filled.filter(f -> f.unwritable().isEmpty()).isEmpty() : report.hasErrors();
		if (partial.isPresent() && !refused) {
			streams.note("the design's errors do not affect the selected configuration files, so those are written");
		}
		if (refused && !compared && only.isPresent() && planned.design().findings().stream().filter(Finding::isError).allMatch(f -> f.code().isHazard())) {
			streams.note("nothing was written; to see the files of an incomplete or unsafe design, add " + FOR_COMPARISON);
		}
		if (plan.isPresent() && !refused) {
			try {
				TreeRequest.Edited edited = arguments.has(REPLACE_EDITED) ? TreeRequest.Edited.PUT_ASIDE : TreeRequest.Edited.KEEP;
				List<TreeFile> all = files(arguments.value(BASE), plan.get(), filled.get());
				List<TreeFile> made = compared ? all : SecretInsertion.withoutPlaceholders(all);
				// A file that an incomplete design lacks may still be needed, so nothing is removed then.
				Predicate<String> scope = partial.isPresent() ? made.stream().map(TreeFile::relative).toList()::contains : scope(plan.get(), arguments, only);
				files = write(new TreeRequest(directory, plan.get().cluster(), made, scope, edited), streams);
				noteCibSecrets(made, scope, streams);
			} catch (IOException e) {
				// Told here, so that JSON has the findings too.
				streams.complain(IoMessages.of(e));
			}
		}
		if (arguments.has(JSON)) {
			report.printJson(streams, files);
		}
		return refused ? FINDINGS : streams.errors().isEmpty() ? OK : FAILED;
	}

	private static void noteCibSecrets(List<TreeFile> files, Predicate<String> scope, Streams streams) {
		Set<String> names = SecretInsertion
				.ofResourcesInCib(files.stream().filter(file -> scope.test(file.relative())).toList());
		if (!names.isEmpty()) {
			streams.note("load cib.xml only with 60-load-cib.sh, which fills in " + String.join(", ", names)
					+ ". With cibadmin, pcs or crm, a placeholder could become a server's password");
		}
	}

	/** The files that are now in the directory as the design says, by their paths there. */
	private static List<String> write(TreeRequest request, Streams streams) throws IOException {
		return switch (TreeWriter.write(request, new NullProgressMonitor())) {
			case TreeUpdate.Changes changes -> {
				TreeReport.warnings(request.directory(), changes).forEach(streams::warn);
				if (streams.progress()) {
					streams.err().line(TreeReport.summary(request.directory(), changes));
				}
				yield request.files().stream().map(TreeFile::relative).filter(f -> !changes.kept().contains(f)).sorted().toList();
			}
			case TreeUpdate.Refused refused -> {
				streams.complain(refused.reason());
				yield List.of();
			}
		};
	}

	private static List<TreeFile> files(Optional<String> base, Plan plan, SecretInsertion filled) throws IOException {
		List<TreeFile> files = new ArrayList<>(filled.files());
		if (base.isPresent()) {
			files.addAll(BasePatcher.apply(Path.of(base.get()), plan, filled.files()));
		}
		return files;
	}

	/** Which files of the directory this run speaks for: what an earlier one wrote there and the design has no more is removed, and nothing else. */
	private static Predicate<String> scope(Plan plan, Arguments arguments, Optional<PathGlob> only) {
		boolean oneNode = arguments.value(NODE).isPresent();
		return path -> {
			int slash = path.indexOf('/');
			return (!oneNode || path.substring(0, slash).equals(plan.trees().get(0).name())) && only.map(o -> o.matches(new NativePath(path.substring(slash).replace(SecretInsertion.WAITING + "/", "/")))).orElse(true);
		};
	}

	private static Optional<PathGlob> glob(Optional<String> pattern) throws UsageException {
		try {
			return pattern.map(PathGlob::of);
		} catch (IllegalArgumentException e) {
			throw new UsageException(ONLY + ": " + e.getMessage());
		}
	}

	static void warnOfMisspelled(Optional<String> file, ParsedDesign design, Streams streams) throws IOException {
		if (file.isPresent() && design.root().isPresent() && !file.get().equals("-")
				&& Files.isRegularFile(Path.of(file.get()))) {
			SecretFile.read(Path.of(file.get())).misspelled(Secrets.usedIn(design.root().get()).keySet()).forEach(text -> streams.warn(file.get() + ": " + text));
		}
	}

	private static SecretSource secrets(Optional<String> file, Streams streams) throws IOException {
		SecretSource environment = SecretSource.environment(streams.environment());
		return file.isEmpty() ? environment : SecretFile.read(file.get(), streams.in(), streams::warn).or(environment);
	}
}
