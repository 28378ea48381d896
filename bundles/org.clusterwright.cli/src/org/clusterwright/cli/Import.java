package org.clusterwright.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.clusterwright.core.files.OutputFile;
import org.clusterwright.core.imports.AddressLogin;
import org.clusterwright.core.imports.ConnectedCluster;
import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportRefused;
import org.clusterwright.core.imports.ImportSources;
import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.core.imports.SshSource;
import org.clusterwright.core.output.write.SecretFile;
import org.clusterwright.formats.imports.FileOwners;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.stacks.StackDetection;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.SharedAnswers;

/** Creates a design from the files of an existing cluster. */
final class Import extends Verb {
	private static final String JSON = "--json";
	private static final String REPORT = "--report";
	private static final String SECRETS = "--secrets";

	Import() {
		super("import", "create a design from the files of an existing cluster");
	}

	@Override
	Syntax syntax() {
		return new Syntax("SOURCE... [-o FILE] [--secrets FILE] [--no-protect] [--report] [--json]")
				.operands(Choices.FILE)
				.text("SOURCE is a configuration file with any name; a folder with the root or /etc of one or more "
						+ "nodes; a tar or zip archive of such a folder (a sosreport, a crm report, a bundle); or "
						+ "ssh://[user@]host[:port], which is only read. One such address by itself stands for all "
						+ "nodes of its cluster. Write NODE=SOURCE if a source does not say which node it is from.")
				.text("A file can also hold the output of pcs config or crm configure show, or pcs and crm commands, "
						+ "which are not run. The source - reads one such file from standard input. The stack is "
						+ "detected from the files; --stack NAME overrides that. Anything the language cannot "
						+ "express is kept as raw text. Conflicts, and lines that the design would drop or add, are "
						+ "listed on standard error.")
				.option("-o", "FILE", "write the design to FILE instead of standard output")
				.option("--secrets", "FILE", "save the passwords in a new file with mode 0600, for generate "
						+ "--secrets; the design contains only their names")
				.flag("--report", "show how each line was imported, and which local files were skipped")
				.flag("--json", "print the report and the design's problems as one JSON object")
				.with(ProtectionOptions::addTo)
				.with(NodeLogin::addHostOptions);
	}

	@Override
	int run(Invocation call) throws UsageException, IOException {
		Streams streams = call.streams();
		Arguments arguments = call.arguments();
		if (arguments.operands().isEmpty()) {
			throw new UsageException("specify what to import");
		}
		Optional<Path> file = arguments.file();
		Optional<Path> secrets = arguments.value(SECRETS).map(Path::of);
		if (file.isPresent() && secrets.map(s -> s.toAbsolutePath().normalize()).equals(Optional.of(file.get().toAbsolutePath().normalize()))) {
			throw new UsageException("the design and the secrets need separate files");
		}
		ImportedDesign design = design(call, arguments, streams);
		if (file.isPresent()) {
			refuseSource(file.get(), arguments, design);
		}
		if (secrets.isPresent()) {
			SecretFile.create(secrets.get(), design.passwords());
		}
		if (file.isPresent()) {
			OutputFile.write(file.get(), design.text().getBytes(StandardCharsets.UTF_8)).ifPresent(k -> streams.warn(file.get() + " already existed; the previous version was saved as " + k));
		} else if (!arguments.has(JSON)) {
			streams.out().write(design.text());
		}
		ImportPrinter printer = new ImportPrinter(design, file, streams);
		if (arguments.has(JSON)) {
			printer.json();
		} else {
			printer.text(arguments.has(REPORT), secrets.isPresent());
		}
		return OK;
	}

	private ImportedDesign design(Invocation call, Arguments arguments, Streams streams) throws UsageException, IOException {
		Optional<String> protection = ProtectionOptions.value(arguments);
		List<FoundFile> found = new ArrayList<>();
		Set<String> skipped = new TreeSet<>();
		List<String> local = new ArrayList<>();
		// Looking for the terminal starts a program.
		Optional<SharedAnswers> answers = arguments.operands().stream().anyMatch(SshSource::isRemote)
				? Optional.of(NodeLogin.answers(new LocalTerminal(streams), arguments)) : Optional.empty();
		for (String source : arguments.operands()) {
			if (ImportSources.isStandardInput(source)) {
				found.addAll(ImportSources.read("standard input", ImportSources.node(source), streams.in()));
				continue;
			} else if (ImportSources.isContent(source) && !ImportSources.exists(source)) {
				throw new UsageException("a source is no existing file; to import text, pipe it to 'import -'");
			}
			List<FoundFile> files = SshSource.isRemote(source) ? fetch(call, NodeLogin.at(source, arguments, answers.orElseThrow()), arguments, streams) : ImportSources.read(source, arguments.has(REPORT) ? skipped::add : name -> { });
			if (files.isEmpty() && arguments.operands().size() > 1) {
				streams.warn("no cluster configuration found in " + source);
			}
			if (!SshSource.isRemote(source)) {
				local.add(ImportSources.path(source).toAbsolutePath().normalize().toString());
			}
			found.addAll(files);
		}
		try {
			ImportedDesign design = new DesignImport(call.language(), protection).read(found, local);
			design.files().forEach(file -> skipped.remove(file.file().name()));
			design.notes().forEach(note -> skipped.remove(note.file()));
			// These are read for the node's name and the stack.
			found.stream().filter(file -> FileOwners.namesTheMachine(file.path()) || StackDetection.namesTheSystem(file.path())).forEach(file -> skipped.remove(file.name()));
			skipped.forEach(name -> streams.note("skipped " + ImportPrinter.printable(name)));
			return design;
		} catch (ImportRefused e) {
			throw new IOException(ImportPrinter.printable(e.getMessage()), e);
		}
	}

	private List<FoundFile> fetch(Invocation call, AddressLogin login, Arguments arguments, Streams streams) throws IOException {
		if (arguments.operands().size() > 1 || ImportSources.node(login.address()).isPresent()) {
			try (HostLink link = login.link(login.host())) {
				return SshSource.read(login.address(), link.connection());
			}
		}
		try (ConnectedCluster cluster = new ConnectedCluster(login, ConnectedCluster.Depth.EVERYTHING, ConnectedCluster.Listener.NOBODY)) {
			// It loads while the nodes are read.
			call.language();
			RunningNodes.warnOfUnread(cluster, streams);
			Optional<String> unknown = cluster.whyNoResources();
			if (!cluster.members().isEmpty()) {
				unknown.ifPresent(streams::warn);
			}
			return cluster.files();
		}
	}

	private static void refuseSource(Path output, Arguments arguments, ImportedDesign design) throws UsageException, IOException {
		for (String name : Stream.concat(arguments.operands().stream(), design.files().stream().map(f -> f.file().name())).toList()) {
			if (Files.exists(output) && ImportSources.exists(name)
					&& Files.isSameFile(output, ImportSources.path(name))) {
				throw new UsageException(output + " is one of the sources; write the design to another file");
			}
		}
	}
}
