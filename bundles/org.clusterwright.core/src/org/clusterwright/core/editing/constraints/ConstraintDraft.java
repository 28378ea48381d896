package org.clusterwright.core.editing.constraints;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.cib.CibStyle;
import org.clusterwright.model.cibedit.CibRewrite;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.effective.Origin;

/** A constraint while it is added or edited. */
public final class ConstraintDraft {
	final DraftPart head;
	final List<DraftPart> sets = new ArrayList<>();
	final List<DraftPart> rules = new ArrayList<>();
	final ConfigElement original;
	private final CibStyle style;

	ConstraintDraft(ConfigElement original, CibStyle style) {
		this.original = original;
		this.style = style;
		head = new DraftPart(original, style);
		original.children("resource_set").forEach(set -> sets.add(new DraftPart(set, style)));
		original.children("rule").forEach(rule -> rules.add(new DraftPart(rule, style)));
	}

	/** @param resource the one that is to depend on something; may be empty */
	public static ConstraintDraft create(Cluster design, ConstraintKind kind, String resource) {
		CibStyle style = CibStyle.of(design);
		ConfigElement element = new ConfigElement("rsc_" + kind.word(), Origin.derived(design, "a new constraint"));
		element.set("id", "");
		if (kind == ConstraintKind.COLOCATION || kind == ConstraintKind.LOCATION) {
			element.set("score", "INFINITY");
		} else if (kind == ConstraintKind.ORDER && style != CibStyle.CRM) {
			element.set("first-action", "start").set("then-action", "start");
		}
		ConstraintDraft draft = new ConstraintDraft(element, style);
		draft.head.set(draft.dependentAttribute(), resource);
		return draft;
	}

	public ConstraintKind kind() {
		return ConstraintKind.of(original);
	}

	public boolean isNew() {
		return original.id().isEmpty();
	}

	private String dependentAttribute() {
		return kind() == ConstraintKind.ORDER ? "then" : "rsc";
	}

	/** The resource that the constraint restricts; empty with sets. */
	public String dependent() {
		return head.get(dependentAttribute());
	}

	public boolean hasSets() {
		return !sets.isEmpty();
	}

	public boolean hasRules() {
		return !rules.isEmpty();
	}

	/** The first call turns the resources into sets that mean the same. */
	public void addSet() {
		if (hasSets()) {
			sets.add(part("resource_set"));
			return;
		}
		// Backward, because then-action falls back on first-action.
		for (ConstraintKind.Subject subject : kind().subjects().reversed()) {
			sets.addFirst(part("resource_set"));
			sets.getFirst().set(DraftPart.MEMBERS, head.take(subject.resource()));
			String qualifier = head.take(subject.qualifier());
			sets.getFirst().set(kind().qualifier(), qualifier.equals("start") ? "" : qualifier);
		}
	}

	/** The first rule takes the place of the location's node. */
	public void addRule() {
		DraftPart rule = part("rule");
		rule.set("score", hasRules() ? "INFINITY" : head.take("score"));
		rule.set("role", hasRules() ? "" : head.take("role"));
		head.take("node");
		rules.add(rule);
	}

	/** Without its last set or rule, the constraint names a resource or a node again. */
	public void remove(DraftPart part) {
		sets.remove(part);
		if (rules.remove(part) && !hasRules()) {
			Stream.of("score", "role").filter(part::has).forEach(name -> head.set(name, part.get(name)));
		}
	}

	private DraftPart part(String tag) {
		return new DraftPart(new ConfigElement(tag, original.origin()).set("id", ""), style);
	}

	/** What it means, in one line. */
	public String sentence() {
		return new ConstraintSentence(this).text();
	}

	/** Writes it into a design, which may be a later parse of the one that it was read from. */
	public void apply(Cluster design) {
		asEdit().accept(design);
	}

	/** The same for one use on another thread. Later changes of the draft do not reach it. */
	public Consumer<Cluster> asEdit() {
		ConfigElement built = head.build();
		built.children().removeIf(child -> child.tag().equals("resource_set") || child.tag().equals("rule"));
		built.children().addAll(0, Stream.concat(sets.stream(), rules.stream()).map(DraftPart::build).toList());
		return design -> replace(design, List.of(built));
	}

	/** Removes the constraint from a design. */
	public void delete(Cluster design) {
		replace(design, List.of());
	}

	private void replace(Cluster design, List<ConfigElement> replacement) {
		CibRewrite.edit(design, cib -> {
			List<ConfigElement> all = cib.section("constraints");
			// Statements come before what a configure block adds; any other place would need an entry there.
			long stated = all.stream().takeWhile(each -> !(each.origin().element() instanceof ConfigEntry)).count();
			int index = isNew() ? (int) stated : all.stream().map(ConfigElement::id).toList().indexOf(original.id());
			if (index < 0) {
				throw new RefusedEdit("The constraint " + original.id() + " is no longer in the design.");
			}
			Set<String> gone = new HashSet<>();
			if (!isNew()) {
				all.remove(index).all().map(ConfigElement::id).forEach(gone::add);
			}
			all.addAll(index, replacement);
			replacement.stream().flatMap(ConfigElement::all).map(ConfigElement::id).forEach(gone::remove);
			cib.root().all().forEach(user -> user.children().stream().flatMap(part -> part.value("id-ref").stream())
					.filter(gone::contains).forEach(id -> {
						throw new RefusedEdit(user.id() + " also uses " + id + ". Change or remove that first.");
					}));
		});
	}
}
