package org.clusterwright.cli;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.clusterwright.apply.support.SupportCase;
import org.clusterwright.core.files.FileReplacement;
import org.clusterwright.core.imports.ConnectedCluster;
import org.clusterwright.core.imports.ImportSources;
import org.clusterwright.core.imports.SshSource;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.SshHost;
import org.clusterwright.status.live.Place;
import org.clusterwright.status.logs.LogMoment;

/** Writes one HTML page for a support case. */
final class SupportCommand extends Verb {
	private static final String OUTPUT = "-o";
	private static final String SINCE = "--since";
	private static final String UNTIL = "--until";

	SupportCommand() {
		super("support", "write one HTML page for a support case, with passwords masked");
	}

	@Override
	Syntax syntax() {
		return new Syntax("[FILE|ssh://HOST] [SOURCE...] -o PAGE [--since TIME] [--until TIME] [--own-files] [--json]")
				.operands(Choices.FILE)
				.text("The page has the verdicts and the timeline of \"logs --events\", the status, the drift, the "
						+ "design, the generated files and those on the nodes. It changes nothing on the nodes. See "
						+ "docs/run/logs.md. With ssh://[user@]host[:port] in place of a design, it finds the other "
						+ "nodes from that one. With a SOURCE, no node is asked, and the design is optional. A "
						+ "SOURCE is a log, or anything that \"import\" reads: a configuration file, the text of pcs "
						+ "or crmsh, a folder, a tar or zip archive.")
				.option("-o", "PAGE", "the file to write")
				.option("--since", "TIME", "start the logs at this time, as for \"logs\"; by default, a day ago on "
						+ "the nodes")
				.option("--until", "TIME", "end the logs at this time")
				.flag("--own-files", "include your own files, check commands, comments and descriptions, with known "
						+ "passwords masked; by default, the page has only each file's name, size and mode")
				.flag("--json", "print one JSON object: the page's file, and what is missing")
				.text("A part that cannot be fetched is named on the page and in a warning; the exit code is still 0.")
				.with(ChangeSession::addLoginOptions);
	}

	@Override
	int run(Invocation call) throws IOException {
		List<String> designs = call.operands().stream()
				.filter(o -> o.endsWith(".cluster") || o.equals("-") || SshSource.isRemote(o)).toList();
		List<Path> sources = call.operands().stream().filter(o -> !designs.contains(o)).map(ImportSources::path)
				.toList();
		boolean isAddress = designs.stream().anyMatch(SshSource::isRemote);
		if (call.operands().isEmpty() || designs.size() > 1 || isAddress && !sources.isEmpty()) {
			throw call.usageError(isAddress ? "specify one ssh://HOST by itself; the other nodes are found from it"
					: "specify one design, saved logs or reports, or both");
		}
		Path file = output(call);
		SupportCase.Period period = new SupportCase.Period(time(call, SINCE), time(call, UNTIL));
		Optional<String> design = designs.isEmpty() ? Optional.empty()
				: Optional.of((isAddress ? call.connect(designs.getFirst(), ConnectedCluster.Depth.EVERYTHING, false)
						: call.readDesign(designs.getFirst())).text());
		SupportCase support = new SupportCase(call.language(), design, period, call.has("--own-files"),
				step -> call.print(step + "..."));
		SupportCase.Page page = sources.isEmpty() ? support.ofNodes(access(call, designs.getFirst()))
				: support.ofFiles(sources);
		FileReplacement.put(file, page.html().getBytes(StandardCharsets.UTF_8));
		page.missing().forEach(sentence -> call.warn("not on the page: " + VisibleText.of(sentence)));
		call.print("Wrote " + file + ". Passwords are masked; read it before you send it.");
		if (call.has("--json")) {
			JsonArray missing = new JsonArray();
			page.missing().forEach(missing::add);
			JsonObject json = new JsonObject();
			json.addProperty("page", file.toString());
			json.add("missing", missing);
			call.printJson(json);
		}
		return OK;
	}

	/** Checked first, since collecting can take minutes. */
	private static Path output(Invocation call) throws IOException {
		Path file = call.value(OUTPUT).filter(name -> !name.isEmpty() && !name.equals("-")).map(Path::of)
				.orElseThrow(() -> call.usageError("specify the page's file, such as -o case.html"));
		if (Files.isDirectory(file) || !Files.isDirectory(file.toAbsolutePath().getParent())) {
			throw new IOException(file + " is a directory, or is in one that does not exist");
		}
		for (Path operand : call.operands().stream().filter(o -> !o.equals("-") && !SshSource.isRemote(o))
				.map(ImportSources::path).toList()) {
			if (!Files.exists(operand)) {
				throw new NoSuchFileException(operand.toString());
			}
			if (Files.exists(file) && Files.isSameFile(file, operand)) {
				throw call.usageError("the page would replace " + operand + "; choose another file");
			}
		}
		return file;
	}

	private static Optional<String> time(Invocation call, String option) throws IOException {
		Optional<String> time = call.value(option);
		if (time.isPresent() && LogMoment.of(time.get(), LogMoment.of(Instant.now())).isEmpty()) {
			throw call.usageError(option + " must be a time such as \"2011-09-15 16:08:19\", \"Sep 15 16:08\", 16:08 "
					+ "or 2h, not " + time.get());
		}
		return time;
	}

	private static SupportCase.Access access(Invocation call, String design) throws IOException {
		if (SshSource.isRemote(design)) {
			return new SupportCase.Access(Place.SITE, node -> call.link(node.name()), false);
		}
		// A password file that cannot be read ends the command here.
		call.questions();
		return new SupportCase.Access(call.has("--practice") ? Place.PRACTICE : Place.SITE, node -> {
			SshHost host = call.host(design, node).givenUpAfter(SshHost.SHORT_SILENCE);
			return new HostLink(() -> host, call.questions());
		}, true);
	}
}
