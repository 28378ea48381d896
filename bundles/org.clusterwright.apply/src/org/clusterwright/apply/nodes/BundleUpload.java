package org.clusterwright.apply.nodes;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Base64;
import java.util.stream.Collectors;
import org.clusterwright.core.bundle.Bundle;
import org.clusterwright.core.bundle.BundleEntry;
import org.clusterwright.model.text.ShellQuote;

/** Puts a bundle on a node with coreutils alone: a minimal EL has no tar until its packages are installed. */
public final class BundleUpload {
	private BundleUpload() {
	}

	/** Commands for {@code sh -e} that replace a directory with the bundle's files. */
	public static String script(Bundle bundle, String directory) throws IOException {
		String directories = bundle.entries().stream().map(entry -> directory + "/" + entry.path())
				.map(path -> ShellQuote.single(path.substring(0, path.lastIndexOf('/')))).distinct()
				.collect(Collectors.joining(" "));
		StringBuilder script = new StringBuilder("cd /; rm -rf " + ShellQuote.single(directory) + "\n(\n"
				+ "umask 022; mkdir -p " + directories + "; umask 077\n"
				+ "put() { base64 -d > \"$2\"; chmod \"$1\" \"$2\"; }\n");
		for (BundleEntry entry : bundle.entries()) {
			byte[] bytes = switch (entry.content()) {
				case BundleEntry.Content.Bytes content -> content.bytes();
				case BundleEntry.Content.OnDisk content -> Files.readAllBytes(content.file());
			};
			script.append(Scripts.print(Base64.getEncoder().encodeToString(bytes)) + " | put "
					+ Integer.toOctalString(entry.mode()) + " " + ShellQuote.single(directory + "/" + entry.path())
					+ "\n");
		}
		return script + ")\n";
	}
}
