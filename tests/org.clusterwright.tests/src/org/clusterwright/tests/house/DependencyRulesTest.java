package org.clusterwright.tests.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** ARCHITECTURE.md, "Bundles": a new edge between bundles, or a workbench type below the workbench, fails here. */
class DependencyRulesTest {
	/** What each bundle may require. */
	private static final Map<String, Set<String>> OURS = Map.ofEntries(
			Map.entry("model", Set.of()),
			Map.entry("dsl", Set.of("model")),
			Map.entry("dsl.ide", Set.of("dsl", "model")),
			Map.entry("formats", Set.of("model")),
			Map.entry("remote", Set.of("model")),
			Map.entry("core", Set.of("remote", "dsl.ide", "dsl", "formats", "model")),
			Map.entry("practice", aboveCore()),
			Map.entry("status", aboveCore()),
			Map.entry("apply", aboveCore("status", "practice")),
			Map.entry("prove", aboveCore("apply", "status", "practice")),
			Map.entry("cli", aboveCore("prove", "apply", "status", "practice")),
			Map.entry("ui", aboveCore("prove", "apply", "status", "practice")),
			Map.entry("remote.ui", aboveCore("ui", "prove", "apply", "status", "practice")),
			Map.entry("rcp", Set.of("remote.ui", "ui")));
	private static final Set<String> WITH_WORKBENCH = Set.of("ui", "remote.ui", "rcp");
	private static final List<String> WORKBENCH = List.of("org.eclipse.swt", "org.eclipse.jface", "org.eclipse.ui", "org.eclipse.core.resources", "org.eclipse.core.runtime",
			"org.eclipse.help", "org.eclipse.compare", "org.eclipse.e4");

	private static Set<String> aboveCore(String... more) {
		Set<String> allowed = new TreeSet<>(Set.of("core", "remote", "dsl.ide", "dsl", "formats", "model"));
		allowed.addAll(List.of(more));
		return allowed;
	}

	@Test
	void everyBundleIsInTheTable() throws IOException {
		Set<String> unknown = bundles();
		unknown.removeAll(OURS.keySet());
		assertEquals(Set.of(), unknown);
	}

	private static Set<String> bundles() throws IOException {
		try (Stream<Path> bundles = Files.list(Designs.root().resolve("bundles"))) {
			return new TreeSet<>(bundles.map(p -> p.getFileName().toString().replace("org.clusterwright.", "")).toList());
		}
	}

	@Test
	void bundlesRequireOnlyWhatTheTableAllows() throws IOException {
		for (String bundle : bundles()) {
			for (String required : names(bundle, "Require-Bundle")) {
				if (required.startsWith("org.clusterwright.")) {
					assertTrue(OURS.get(bundle).contains(required.substring("org.clusterwright.".length())), bundle + " must not require " + required);
				}
			}
		}
	}

	@Test
	void nothingBelowTheWorkbenchKnowsIt() throws IOException {
		Set<String> headless = bundles();
		headless.removeAll(WITH_WORKBENCH);
		for (String bundle : headless) {
			List<String> all = new ArrayList<>(names(bundle, "Require-Bundle"));
			all.addAll(names(bundle, "Import-Package"));
			for (String name : all) {
				assertTrue(WORKBENCH.stream().noneMatch(w -> name.equals(w) || name.startsWith(w + ".")), bundle + " must not know " + name);
			}
		}
	}

	@Test
	void formatsAndModelKnowNoXtext() throws IOException {
		for (String bundle : List.of("model", "formats")) {
			assertTrue(names(bundle, "Require-Bundle").stream().noneMatch(n -> n.startsWith("org.eclipse.xtext")), bundle);
		}
	}

	@Test
	void nothingIsReexportedAndNoBundleHasAnActivator() throws IOException {
		for (String bundle : bundles()) {
			Manifest manifest = manifest(bundle);
			String required = String.valueOf(manifest.getMainAttributes().getValue("Require-Bundle"));
			assertFalse(required.contains("reexport") || required.contains("resolution:=optional"), bundle);
			assertEquals(null, manifest.getMainAttributes().getValue("Bundle-Activator"), bundle);
		}
	}

	@Test
	void onlyTheLanguagesEditorServicesTouchGuice() throws IOException {
		Set<String> others = bundles();
		others.removeAll(Set.of("dsl", "dsl.ide"));
		for (String bundle : others) {
			try (Stream<Path> sources = Files.walk(Designs.root().resolve("bundles/org.clusterwright." + bundle + "/src"))) {
				for (Path source : sources.filter(p -> p.toString().endsWith(".java")).toList()) {
					assertFalse(Files.readString(source).contains("import com.google.inject"), source.toString());
				}
			}
		}
	}

	private static List<String> names(String bundle, String header) throws IOException {
		String value = manifest(bundle).getMainAttributes().getValue(header);
		return value == null ? List.of() : Stream.of(value.replaceAll("\"[^\"]*\"", "").split(",")).map(s -> s.split(";")[0].strip()).filter(s -> !s.isEmpty()).toList();
	}

	private static Manifest manifest(String bundle) throws IOException {
		try (InputStream in = Files.newInputStream(Designs.root().resolve("bundles/org.clusterwright." + bundle + "/META-INF/MANIFEST.MF"))) {
			return new Manifest(in);
		}
	}
}
