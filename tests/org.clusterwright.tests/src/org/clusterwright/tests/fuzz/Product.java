package org.clusterwright.tests.fuzz;

import java.util.List;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape;
import org.clusterwright.core.diagram.TextFigure;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.core.output.plan.Planning;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;

/** What the fuzzer asks of the program, with a way to plant a fault in it: a fuzzer that finds nothing may just be blind. */
class Product {
	static final ClusterEditor EDITOR = new ClusterEditor(Designs.LANGUAGE);

	ParsedDesign validate(String text) {
		return Designs.LANGUAGE.validate(text);
	}

	Planning plan(ParsedDesign design) {
		return new Planner().plan(Stacks.effective(design.root().orElseThrow()), design.findings());
	}

	String format(String text) {
		return Replacement.apply(text, EDITOR.format(text));
	}

	String draw(Scene scene) {
		return TextFigure.of(scene);
	}

	/** The product with one of the faults that it once had. */
	static Product planted(String fault) {
		return switch (fault) {
			case "" -> new Product();
			case "end-of-text" -> new Product() {
				@Override
				ParsedDesign validate(String text) {
					ParsedDesign design = super.validate(text);
					return !text.endsWith("\r") ? design : new ParsedDesign(text, design.root(), design.findings().stream().filter(f -> f.code() != Code.SYNTAX).toList(), design.resource());
				}
			};
			case "long-port" -> new Product() {
				@Override
				String draw(Scene scene) {
					if (scene.boxes().stream().anyMatch(b -> b.kind() == Shape.Kind.PLUG && b.text().length() > 7)) {
						throw new ArrayIndexOutOfBoundsException("a long port");
					}
					return super.draw(scene);
				}
			};
			case "second-pass" -> new Product() {
				@Override
				String format(String text) {
					List<Replacement> edits = EDITOR.format(text);
					return Replacement.apply(text, edits.size() > 1 && text.contains("*/") ? edits.subList(1, edits.size()) : edits);
				}
			};
			default -> throw new IllegalArgumentException("no such fault: " + fault);
		};
	}

	static long errors(ParsedDesign design) {
		return design.findings().stream().filter(Finding::isError).count();
	}
}
