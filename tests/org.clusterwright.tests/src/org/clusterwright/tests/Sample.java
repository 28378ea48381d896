package org.clusterwright.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.clusterwright.core.editing.nativeedit.EditableDesign;
import org.clusterwright.core.editing.nativeedit.NativeEdit;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.Stacks;

/** A design without errors, and what a user gets from it on its first node. */
public record Sample(String text, Plan plan) {
	private static final RecentDesigns<Sample> RECENT = new RecentDesigns<>(Sample::make);

	public static Sample of(String text) {
		return RECENT.of(text);
	}

	private static Sample make(String text) {
		ParsedDesign parsed = Designs.LANGUAGE.validate(text);
		assertEquals(List.of(), parsed.findings().stream().filter(Finding::isError).toList(), text);
		return new Sample(text, assertInstanceOf(Plan.class, new Planner().plan(Stacks.effective(parsed.root().orElseThrow()), parsed.findings())));
	}

	/** One of testdata/findings/right. */
	public static Sample named(String name) {
		return of(Designs.read("testdata/findings/right/" + name + ".cluster"));
	}

	public List<NativeFile> files(String part) {
		return plan.trees().get(0).files().stream().filter(f -> f.path().text().contains(part)).toList();
	}

	/** The first file whose path contains the text. */
	public String file(String part) {
		return files(part).get(0).content().text();
	}

	public NativeEdit edit(String part, UnaryOperator<String> change) {
		return new EditableDesign(Designs.LANGUAGE, text).propose(plan.trees().get(0).name(), files(part).get(0).path(), change.apply(file(part)));
	}

	/** The design after an edit of a generated file, which must be accepted. */
	public String edited(String part, String from, String to) {
		NativeEdit edit = edit(part, t -> t.replace(from, to));
		return assertInstanceOf(NativeEdit.Proposal.class, edit, edit::toString).design();
	}

	public static void assertHas(String text, String... parts) {
		Stream.of(parts).forEach(p -> assertTrue(text.contains(p), () -> p + " is not in\n" + text));
	}
}
