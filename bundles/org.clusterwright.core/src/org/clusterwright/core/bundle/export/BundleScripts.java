package org.clusterwright.core.bundle.export;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.core.bundle.packing.Collector;
import org.clusterwright.core.probes.PasswordScripts;
import org.clusterwright.formats.SecretLines;
import org.clusterwright.formats.setup.PackageStep;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.DataLines;

/** The scripts of a bundle. Each stands alone on the node: shared code from {@code parts} and the stack's file from {@code platforms} are inlined. */
public final class BundleScripts {
	public static final List<String> NAMES = List.of("install.sh", "verify.sh", "rollback.sh");
	/** Those that work from the packing list. */
	static final List<String> PACKING_NAMES = List.of("check.sh", "supply.sh");
	private static final Pattern INCLUDE = Pattern.compile("# include ([a-z]+)");

	private BundleScripts() {
	}

	/** The whole text of a script, the same for every bundle of the stack. */
	public static String text(StackName stack, String name) {
		if (name.equals("parts/secretlines.sh")) {
			return SecretLines.shell(); // shared with the step that loads the CIB
		}
		if (name.equals("parts/passwordnames.sh")) {
			return PasswordScripts.shell();
		}
		if (name.equals("parts/packages.sh")) {
			return Collector.supports(stack) ? PackageStep.dryRun(stack) : "";
		}
		String[] parts = resource(name).replace("@RELEASE@", Stacks.named(stack).packaging().release()).split("\n", -1);
		for (int i = 0; i < parts.length; i++) {
			Matcher include = parts[i].startsWith("# include ") ? INCLUDE.matcher(parts[i]) : null;
			if (include != null && include.matches()) {
				String part = include.group(1);
				parts[i] = text(stack, part.equals("platform") ? platform(stack) : "parts/" + part + ".sh").stripTrailing();
			}
		}
		return String.join("\n", parts);
	}

	/** The releases of one vendor share a file, which is named like their stacks without the number. */
	private static String platform(StackName stack) {
		String own = "platforms/" + stack + ".sh";
		try (InputStream in = BundleScripts.class.getResourceAsStream("scripts/" + own)) {
			return in != null ? own : own.replaceAll("[0-9]", "");
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
	}

	private static String resource(String name) {
		return DataLines.text(BundleScripts.class, "scripts/" + name);
	}
}
