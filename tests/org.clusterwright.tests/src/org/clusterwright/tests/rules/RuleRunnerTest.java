package org.clusterwright.tests.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.validation.ClusterDslValidator;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.tests.Designs;
import org.eclipse.emf.common.util.BasicDiagnostic;
import org.eclipse.emf.common.util.Diagnostic;
import org.eclipse.xtext.parser.antlr.AntlrTokenDefProvider;
import org.eclipse.xtext.parser.antlr.IAntlrTokenFileProvider;
import org.eclipse.xtext.parser.antlr.ITokenDefProvider;
import org.eclipse.xtext.resource.IResourceServiceProvider;
import org.eclipse.xtext.resource.XtextResource;
import org.eclipse.xtext.util.CancelIndicator;
import org.eclipse.xtext.validation.CheckMode;
import org.eclipse.xtext.validation.Issue;
import org.junit.jupiter.api.Test;

/** The language runs its rules and names its tokens by itself, and must agree with Xtext's way of doing so. */
class RuleRunnerTest {

	@Test
	void findsWhatXtextFindsWithTheSameRules() throws IOException {
		int found = 0;
		try (Stream<Path> files = Files.list(Designs.root().resolve("testdata/findings/wrong"))) {
			for (Path file : files.sorted().toList()) {
				for (StackName stack : List.of(StackName.RHCS3, StackName.EL9)) {
					ParsedDesign design = Designs.LANGUAGE.on(stack).parse(Files.readString(file));
					if (design.isWhole()) {
						XtextResource resource = design.resource().orElseThrow();
						List<String> expected = byXtext(resource);
						assertEquals(expected, byTheLanguage(resource), file + " on " + stack);
						found += expected.size();
					}
				}
			}
		}
		assertTrue(found > 500, found + " findings");
	}

	private static List<String> byXtext(XtextResource resource) {
		ClusterDslValidator rules = resource.getResourceServiceProvider().get(ClusterDslValidator.class);
		BasicDiagnostic found = new BasicDiagnostic();
		Map<Object, Object> context = new HashMap<>(Map.of(CheckMode.KEY, CheckMode.ALL));
		resource.getAllContents().forEachRemaining(element -> rules.validate(element, found, context));
		return found.getChildren().stream().map(Diagnostic::getMessage).sorted().toList();
	}

	private static List<String> byTheLanguage(XtextResource resource) {
		return resource.getResourceServiceProvider().getResourceValidator()
				.validate(resource, CheckMode.ALL, CancelIndicator.NullImpl).stream().map(Issue::getMessage).sorted()
				.toList();
	}

	@Test
	void theTokensAreThoseOfTheGeneratedFile() {
		IResourceServiceProvider language = Designs.LANGUAGE.parse(Designs.tutorial()).resource().orElseThrow()
				.getResourceServiceProvider();
		AntlrTokenDefProvider fromFile = new AntlrTokenDefProvider();
		fromFile.setAntlrTokenFileProvider(language.get(IAntlrTokenFileProvider.class));
		assertEquals(fromFile.getTokenDefMap(), language.get(ITokenDefProvider.class).getTokenDefMap());
	}
}
