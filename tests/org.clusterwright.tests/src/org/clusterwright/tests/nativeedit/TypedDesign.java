package org.clusterwright.tests.nativeedit;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import org.clusterwright.core.editing.nativeedit.EditableDesign;
import org.clusterwright.core.editing.nativeedit.NativeEdit;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.core.output.plan.Planning;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.meaning.TreeMeaning;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;

/** A design whose first node's files a test edits. */
final class TypedDesign {
	final String text;
	final ParsedDesign parsed;
	private final Planning planning;

	TypedDesign(String text) {
		this(Designs.LANGUAGE.validate(text));
	}

	TypedDesign(ParsedDesign parsed) {
		this.parsed = parsed;
		text = parsed.text();
		planning = new Planner().plan(Stacks.effective(parsed.root().orElseThrow()), parsed.findings());
	}

	static TypedDesign example(String name) {
		return new TypedDesign(Designs.read("examples/" + name + ".cluster"));
	}

	NodeTree first() {
		return ((Plan) planning).trees().getFirst();
	}

	List<NodeTree> trees() {
		return ((Plan) planning).trees();
	}

	/** As the file pane asks. */
	NativeEdit proposeInPane(NativeFile file, String typed) {
		return new EditableDesign(Designs.LANGUAGE, text).keepingLines().propose(first().name(), file.path(), typed);
	}

	TypedDesign typingInPane(NativeFile file, String typed) {
		return taking(file, proposeInPane(file, typed));
	}

	NativeFile file(String end) {
		return first().files().stream().filter(file -> file.path().text().endsWith(end)).findFirst().orElseThrow();
	}

	NativeEdit propose(NativeFile file, String typed) {
		return new EditableDesign(Designs.LANGUAGE, text).propose(first().name(), file.path(), typed);
	}

	/** Takes the proposal or the first offer, and fails if there is none. */
	TypedDesign typing(NativeFile file, String typed) {
		return taking(file, propose(file, typed));
	}

	private TypedDesign taking(NativeFile file, NativeEdit edit) {
		NativeEdit answer = edit;
		if (answer instanceof NativeEdit.Refused refused) {
			assertFalse(refused.offers().isEmpty(), file.path() + ": " + refused.reason());
			answer = refused.offers().getFirst().proposal();
		}
		return new TypedDesign(Replacement.apply(text, ((NativeEdit.Proposal) answer).replacements()));
	}

	/** By node and path. */
	Set<String> filesUnlike(TypedDesign other) {
		return TreeMeaning.differences(files(), other.files());
	}

	private Map<String, String> files() {
		Map<String, String> files = new TreeMap<>();
		((Plan) planning).trees().forEach(tree -> tree.files()
				.forEach(file -> files.put(tree.name() + file.path().text(), file.content().text())));
		return files;
	}
}
