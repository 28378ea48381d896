package org.clusterwright.tests.fuzz;

import static org.clusterwright.tests.fuzz.Laws.hold;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.clusterwright.core.editing.nativeedit.EditableDesign;
import org.clusterwright.core.editing.nativeedit.NativeEdit;
import org.clusterwright.core.help.CaretHelp;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.dsl.ide.AutoClose;
import org.clusterwright.dsl.ide.BlockComments;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.Folding;
import org.clusterwright.dsl.ide.Highlighting;
import org.clusterwright.dsl.ide.JumpTarget;
import org.clusterwright.dsl.ide.Outline;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Proposals;
import org.clusterwright.dsl.ide.Renaming;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.dsl.ide.Symbol;
import org.clusterwright.dsl.ide.fixes.QuickFix;
import org.clusterwright.dsl.ide.fixes.QuickFixes;
import org.clusterwright.dsl.ide.hovers.Hovers;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.forms.EditLaw;
import org.clusterwright.tests.fuzz.Laws.Subject;

/** What holds for all that changes a design or answers a question about a place in it. */
final class EditLaws {
	private static final int MANY = 20;
	private static final Proposals PROPOSALS = new Proposals(Designs.LANGUAGE);
	private static final QuickFixes FIXES = new QuickFixes(Designs.LANGUAGE);

	/** Their fixes say what was open, and only then what follows can be checked: what a name leads to, what an agent needs, whether data that are local stay. */
	private static final Set<Code> OPEN = Set.of(Code.UNRESOLVED_REFERENCE, Code.DEVICE_UNKNOWN, Code.UNKNOWN_FENCE_AGENT, Code.NO_FENCE_AGENT, Code.PHYSICAL_VOLUME_NOT_SHARED);

	private final Product product;

	EditLaws(Product product) {
		this.product = product;
	}

	void isAsked(Subject subject) {
		String text = subject.text();
		ParsedDesign design = subject.design();
		Random random = subject.random();
		int at = random.nextInt(text.length() + 1);
		for (Proposals.Proposal proposal : PROPOSALS.at(text, at)) {
			hold(proposal.offset() >= 0 && proposal.offset() + proposal.length() <= text.length(), "a proposal lies in the text", proposal.toString());
		}
		Hovers.at(design, at);
		JumpTarget.from(design, at);
		CaretHelp.at(design, at);
		Outline.of(design);
		Highlighting.lexical(text);
		Highlighting.semantic(design, () -> false);
		Folding.of(text).forEach(r -> hold(r.offset() >= 0 && r.offset() + r.length() <= text.length(), "a fold lies in the text", r.toString()));
		AutoClose.deletedBefore(text, at);
		AutoClose.typed(text, at, "{\"'/*}".charAt(random.nextInt(6)));
		int length = random.nextInt(text.length() - at + 1);
		Replacement.apply(text, BlockComments.add(text, at, length));
		Replacement.apply(text, BlockComments.remove(text, at, length));
		Symbol.at(design, at).ifPresent(s -> isRenamed(text, design, s));
	}

	private void isRenamed(String text, ParsedDesign design, Symbol symbol) {
		Renaming renaming = new Renaming(Designs.LANGUAGE, design, symbol);
		String name = "fresh0name";
		if (renaming.problem(name).isPresent() || design.hasErrors() || !(renaming.edit(text, name) instanceof EditResult.Edited edited)) {
			return;
		}
		List<Finding> told = renaming.newFindings(name);
		ParsedDesign renamed = product.validate(Replacement.apply(text, edited.replacements()));
		hold(!renamed.hasErrors() || told.stream().anyMatch(Finding::isError), "a rename makes no error that it did not tell", newErrors(design, renamed));
	}

	private static String newErrors(ParsedDesign before, ParsedDesign after) {
		List<String> old = before.findings().stream().map(Finding::message).toList();
		return after.findings().stream().filter(f -> f.isError() && !old.contains(f.message())).map(f -> f.code() + " " + f.message()).limit(3).toList().toString();
	}

	void isFixed(Subject subject) {
		String text = subject.text();
		ParsedDesign design = subject.design();
		List<QuickFix> fixes = new ArrayList<>();
		design.findings().forEach(f -> fixes.addAll(QuickFixes.of(design, f)));
		if (fixes.isEmpty()) {
			return;
		}
		QuickFix fix = fixes.get(subject.random().nextInt(fixes.size()));
		hold(!fix.title().isBlank(), "a fix has a title", fix.toString());
		List<EditResult> results = new ArrayList<>(List.of(FIXES.edit(text, fix)));
		// Each of many is checked for itself, which takes its time and can be cancelled.
		if (QuickFixes.count(design, fix) < MANY) {
			FIXES.editAll(text, fix, () -> false).ifPresent(results::add);
		}
		for (EditResult result : results) {
			if (result instanceof EditResult.Edited edited) {
				ParsedDesign after = product.validate(Replacement.apply(text, edited.replacements()));
				hold(Product.errors(after) <= Product.errors(design) || Product.errors(design) > 1 || OPEN.contains(fix.finding().code()), "a fix adds no errors: " + fix.finding().code(), fix.title() + ": " + newErrors(design, after));
				hold(!edited.replacements().isEmpty(), "a fix changes something: " + fix.finding().code(), fix.title());
			}
		}
	}

	/** One time in four, since it plans the design again and again. */
	void isEditedThroughItsFiles(Subject subject) {
		String text = subject.text();
		ParsedDesign design = subject.design();
		Random random = subject.random();
		if (random.nextInt(4) != 0 || design.hasErrors() || !(product.plan(design) instanceof Plan plan) || plan.trees().isEmpty()) {
			return;
		}
		NodeTree tree = plan.trees().get(random.nextInt(plan.trees().size()));
		List<NativeFile> files = tree.files();
		if (files.isEmpty()) {
			return;
		}
		NativeFile file = files.get(random.nextInt(files.size()));
		String edited = new Mutator(random, List.of(), List.of()).changeCharacters(file.content().text());
		NativeEdit result = new EditableDesign(Designs.LANGUAGE, text).propose(tree.name(), file.path(), edited);
		if (result instanceof NativeEdit.Proposal proposal) {
			Plan after = (Plan) product.plan(product.validate(Replacement.apply(text, proposal.replacements())));
			String made = after.tree(tree.name()).flatMap(t -> t.file(file.path().text())).map(f -> f.content().text()).orElse("");
			hold(Objects.equals(made, edited.replace("\r\n", "\n")), "what is proposed generates the edited file", tree.name() + file.path() + "\n" + edited);
		}
	}

	/** Some edits one after the other, as the forms do them. */
	void isEditedInForms(Subject subject) {
		if (subject.design().hasErrors()) {
			return;
		}
		String text = subject.text();
		for (int i = subject.random().nextInt(3); i >= 0; i--) {
			List<EditLaw.Edit> edits = EditLaw.edits(text);
			if (edits.isEmpty()) {
				return;
			}
			EditLaw.Edit edit = edits.get(subject.random().nextInt(edits.size()));
			List<String> broken = new ArrayList<>();
			text = EditLaw.check(text, edit, broken);
			hold(broken.isEmpty(), "an edit leaves the others as they are: " + edit.title().replaceAll(" beside.*|[0-9_].*", ""), String.join("; ", broken));
		}
	}
}
