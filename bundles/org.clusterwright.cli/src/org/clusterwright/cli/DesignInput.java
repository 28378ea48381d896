package org.clusterwright.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.clusterwright.core.files.OutputFile;
import org.clusterwright.core.imports.SshSource;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.TextLimits;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;

/** A design as it was named on the command line, {@code -} being standard input, with its bytes judged but not yet parsed. */
record DesignInput(String name, TextLimits.Decoded content) {
	static final String STANDARD_INPUT = "-";

	static DesignInput read(String name, Streams streams) throws IOException {
		if (name.equals(STANDARD_INPUT)) {
			return new DesignInput(name, decode(streams.in()));
		}
		if (SshSource.isRemote(name)) {
			throw new IOException(importFirst(name));
		}
		Path file = Path.of(name);
		if (!Files.exists(file)) {
			throw new NoSuchFileException(name);
		}
		OtherReader.inPlaceOfDesign(file).ifPresent(streams::note);
		if (Files.isDirectory(file)) {
			throw new IOException(name + " is a directory");
		}
		if (Files.isRegularFile(file) && Files.size(file) > TextLimits.MAX_BYTES) {
			return new DesignInput(name, tooLarge(Files.size(file)));
		}
		try (InputStream in = Files.newInputStream(file)) {
			return new DesignInput(name, decode(in));
		}
	}

	/** An address that cannot be parsed is not repeated, since it may hold a password. */
	static String importFirst(String address) {
		return "this command needs a design. Import the cluster first: clusterwright import "
				+ (address.matches("[^:]*://[^:]*:.*@.*") ? "ssh://HOST" : address) + " -o FILE.cluster";
	}

	/** Writes what was made of the design to a file, or where none is named to standard output. What somebody wrote into that file is kept, and never is the design replaced. */
	void deliver(byte[] made, Optional<Path> file, Streams streams) throws UsageException, IOException {
		if (file.isEmpty()) {
			streams.out().write(made);
			return;
		}
		checkOutput(file.get());
		OutputFile.write(file.get(), made).ifPresent(k -> streams.warn(file.get() + " had been edited; the edited version was saved as " + k));
	}

	void checkOutput(Path file) throws UsageException, IOException {
		if (!name.equals(STANDARD_INPUT) && !SshSource.isRemote(name) && Files.exists(file) && Files.isSameFile(file, Path.of(name))) {
			throw new UsageException("that would overwrite the design; choose another file for -o");
		}
	}

	/** Text and findings; of bytes that are no text only the finding. */
	ParsedDesign validate(ClusterLanguage language) {
		return language.check(parse(language), () -> false);
	}

	ParsedDesign parse(ClusterLanguage language) {
		return switch (content) {
			case TextLimits.Decoded.Text text -> language.parse(text.text());
			case TextLimits.Decoded.Refused refused -> new ParsedDesign("", Optional.empty(), List.of(refused.finding()), Optional.empty());
		};
	}

	private static TextLimits.Decoded decode(InputStream in) throws IOException {
		return TextLimits.decode(in.readNBytes(TextLimits.MAX_BYTES + 1));
	}

	private static TextLimits.Decoded tooLarge(long bytes) {
		return new TextLimits.Decoded.Refused(
				new Finding(Code.TEXT_TOO_LARGE, Code.TEXT_TOO_LARGE.severity(), Place.START, List.of(String.valueOf(bytes), String.valueOf(TextLimits.MAX_BYTES))));
	}
}
