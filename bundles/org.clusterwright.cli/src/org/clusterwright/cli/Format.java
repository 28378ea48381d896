package org.clusterwright.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.clusterwright.core.files.FileReplacement;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.dsl.ide.TextLimits;
import org.clusterwright.model.findings.Finding;

/** Lays out designs as the formatter does it, in place. */
final class Format extends Verb {
	Format() {
		super("format", "format designs in place, or standard input (\"-\") to standard output");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE... [--check] [--json]")
				.operands(Choices.DESIGN)
				.text("Each file is replaced atomically. A file with syntax errors is left unchanged, and the exit "
						+ "code is 1.")
				.flag("--check", "change nothing; list the files that need formatting, and exit with 1 if there are "
						+ "any")
				.flag("--json", "print problems and changed files as one JSON object");
	}

	@Override
	int run(Invocation call) throws UsageException, IOException {
		Streams streams = call.streams();
		Arguments arguments = call.arguments();
		if (arguments.operands().isEmpty()) {
			throw new UsageException("specify at least one file");
		}
		if (arguments.has("--json") && arguments.operands().contains(DesignInput.STANDARD_INPUT)) {
			throw new UsageException("--json and the formatted text cannot both go to standard output");
		}
		boolean check = arguments.has("--check");
		FindingReport report = new FindingReport();
		List<String> changed = new ArrayList<>();
		boolean failed = false;
		for (String file : arguments.operands()) {
			try {
				format(DesignInput.read(file, streams), check, call, report, changed);
			} catch (IOException e) {
				streams.complain(IoMessages.of(e));
				failed = true;
			}
		}
		if (arguments.has("--json")) {
			report.printJson(streams, changed);
		} else {
			report.print(streams.err());
			if (check) {
				changed.forEach(streams.out()::line);
			}
		}
		return failed ? FAILED : report.hasErrors() || check && !changed.isEmpty() ? FINDINGS : OK;
	}

	private void format(DesignInput source, boolean check, Invocation call, FindingReport report, List<String> changed) throws IOException {
		Streams streams = call.streams();
		ParsedDesign design = source.validate(call.language());
		if (design.hasSyntaxErrors()) {
			report.add(source.name(), design.findings().stream().filter(Finding::isError).toList());
			return;
		}
		switch (source.content()) {
			case TextLimits.Decoded.Text text -> {
				String formatted = Replacement.apply(text.text(), new ClusterEditor(call.language()).format(text.text()));
				if (!formatted.equals(text.text())) {
					changed.add(source.name());
				}
				if (!check && source.name().equals(DesignInput.STANDARD_INPUT)) {
					streams.out().write(formatted);
				} else if (!check && !formatted.equals(text.text())) {
					Path file = Path.of(source.name());
					FileReplacement.write(file, now -> TextLimits.decode(now).equals(text), TextLimits.encode(formatted, Files.readAllBytes(file)));
				}
			}
			case TextLimits.Decoded.Refused refused -> throw new IllegalStateException("refused bytes have a finding");
		}
	}
}
