package org.clusterwright.model.cib;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.config.Vocabulary;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.SetupClause;

/** The elements that resources and clauses stand for, with empty IDs where they are the usual ones. */
public final class StatedElements {
	public static final String REMOTE = "ocf:pacemaker:remote";
	/** An agent without a class is one of these, as in crmsh. */
	public static final String USUAL_PROVIDER = "ocf:heartbeat:";
	/** The one parameter that may stand among an operation's attributes. */
	public static final String CHECK_LEVEL = "OCF_CHECK_LEVEL";
	/** For a pair that has only a name, which is not the same as an empty value. */
	public static final String NO_VALUE = "@none";
	/** Pacemaker lists nodes as they first joined, and corosync.conf as they were typed. */
	public static final String NODE_ORDER = "node-order";
	public static final String PROMOTABLE = "promotable";

	private final Vocabulary words = ConfigFile.CIB.vocabulary();
	private final CibStyle style;
	private final Mistakes mistakes;
	private final StatedAttributes attributes;
	private final List<ConfigElement> remoteNodes = new ArrayList<>();

	public StatedElements(CibStyle style, Mistakes mistakes) {
		this.style = style;
		this.mistakes = mistakes;
		attributes = new StatedAttributes(style, mistakes);
	}

	/** The entries for the section {@code nodes} that the resources so far have. */
	List<ConfigElement> remoteNodes() {
		return remoteNodes;
	}

	public ConfigElement resource(ResourceStatement statement) {
		String kind = statement.getKind();
		String tag = kind.equals("remote") ? "primitive" : kind.equals(PROMOTABLE) ? "clone" : kind;
		ConfigElement resource = new ConfigElement(tag, new Origin.Set(statement, Literals.NAMED__NAME))
				.set("id", Objects.toString(statement.getName(), ""));
		if (kind.equals("remote")) {
			agent(resource, new Effective<>(REMOTE, resource.origin()));
		} else if (statement.getAgent() != null) {
			if (kind.equals("template") && statement.getAgent().startsWith("@")) {
				mistakes.add(statement, "a template cannot use another one; name its agent");
			}
			agent(resource, Effective.set(statement.getAgent(), statement, Literals.RESOURCE_STATEMENT__AGENT));
		}
		attributes.set(resource, statement.getPairs());
		fill(resource, statement);
		if (kind.equals(PROMOTABLE) && !CibView.meta(resource).containsKey(PROMOTABLE)) {
			ConfigElement meta = plainSet(resource, "meta_attributes")
					.orElseGet(() -> resource.add("meta_attributes", resource.origin()).set("id", ""));
			meta.children().add(placeOfPromotable(style, meta), new ConfigElement(Vocabulary.PAIR, resource.origin())
					.set("id", "").set("name", PROMOTABLE).set("value", "true"));
		}
		return resource;
	}

	/** pcs sorts the pairs of a set. */
	public static int placeOfPromotable(CibStyle style, ConfigElement meta) {
		return style != CibStyle.PCS ? 0
				: (int) meta.children().stream().filter(pair -> name(pair).compareTo(PROMOTABLE) < 0).count();
	}

	/** With the class and provider that a statement may leave out. */
	public static String fullAgent(String text) {
		return text.contains(":") ? text : (text.startsWith("fence_") ? "stonith:" : USUAL_PROVIDER) + text;
	}

	/** Sets the attributes that an agent's name, or {@code @TEMPLATE}, stands for. */
	public static void agent(ConfigElement resource, Effective<String> agent) {
		String text = agent.value();
		if (text.startsWith("@")) {
			resource.set("template", agent.map(v -> v.substring(1)));
			return;
		}
		String full = fullAgent(text);
		String[] parts = full.split(":", full.startsWith("ocf:") ? 3 : 2);
		resource.set("class", agent.map(_ -> parts[0]));
		if (parts.length == 3) {
			resource.set("provider", agent.map(_ -> parts[1]));
		}
		resource.set("type", agent.map(_ -> parts[parts.length - 1]));
	}

	/** Adds what stands between the braces of a block to its element. */
	void fill(ConfigElement parent, Block block) {
		Optional<CibClause> defaults = Optional.empty();
		for (Statement statement : block.getStatements()) {
			if (statement instanceof ResourceStatement inner) {
				member(parent, inner);
			} else if (statement instanceof CibClause clause && SuggestedOperations.WORD.equals(clause.getAction())) {
				defaults = Optional.of(clause);
			} else if (block instanceof ResourceStatement && statement instanceof CibClause clause
					&& SetupClause.WORD.equals(clause.getKind())) {
				clause.getPairs().forEach(pair -> SetupClause.mistake(pair).ifPresent(why -> mistakes.add(pair, why)));
				if (clause.getPairs().isEmpty() || clause.eContents().size() > clause.getPairs().size()) {
					mistakes.add(clause, "it takes only pairs, such as clients=192.0.2.0/24");
				}
			} else if (statement instanceof CibClause clause) {
				add(parent, String.valueOf(clause.getKind()), clause);
			}
		}
		defaults.ifPresent(clause -> suggest(parent, clause));
	}

	private void member(ConfigElement parent, ResourceStatement inner) {
		ConfigElement member = resource(inner);
		if (!words.kind(parent.tag()).children().contains(member.tag())) {
			mistakes.add(inner, "it cannot be inside a " + parent.tag());
		} else if (!parent.tag().equals("group") && parent.child("primitive").or(() -> parent.child("group"))
				.isPresent()) {
			mistakes.add(inner, "a " + parent.tag() + " holds one resource"
					+ (parent.tag().equals("bundle") ? "" : "; put several into a group"));
		}
		parent.children().add(member);
	}

	/** Adds the element that a word names below a parent. */
	public void add(ConfigElement parent, String word, CibClause clause) {
		if (word.equals("cib")) {
			describe(parent, clause);
			return;
		}
		if (word.equals("node") && parent.tag().matches("primitive|bundle")) {
			String name = Objects.requireNonNullElse(clause.getLabel(), parent.id());
			remoteNodes.add(StatedAttributes.element("node", clause, name).set("type", "remote").set("uname", name));
			describe(remoteNodes.getLast(), clause);
			return;
		}
		Vocabulary.Kind outer = words.kind(parent.tag());
		List<Vocabulary.Kind> path = words.path(outer, word.equals("attributes") && parent.tag().equals("node")
				? "params" : word);
		if (path.isEmpty()) {
			mistakes.add(clause, outer.isSet() ? "write NAME=VALUE after '" + outer.word() + "', without braces"
					: "values are written as NAME=VALUE, and a line in " + outer.word() + " starts with one of "
							+ String.join(", ", lineStarts(outer)));
			return;
		}
		ConfigElement container = parent;
		for (Vocabulary.Kind wrapper : path.subList(0, path.size() - 1)) {
			container = part(container, wrapper.tag());
		}
		describe(target(container, path.getLast(), clause), clause);
	}

	private List<String> lineStarts(Vocabulary.Kind outer) {
		return words.keys(outer).stream()
				.filter(key -> !words.path(outer, key).isEmpty() && !outer.wrappers().contains(key)).toList();
	}

	static ConfigElement part(ConfigElement parent, String tag) {
		return parent.child(tag).orElseGet(() -> parent.add(tag, parent.origin()));
	}

	/** A line of pairs that says nothing about its set continues the first. */
	private ConfigElement target(ConfigElement parent, Vocabulary.Kind kind, CibClause clause) {
		Optional<ConfigElement> found = Optional.empty();
		if (kind.isSet() && clause.getRules().isEmpty() && clause.getPairs().stream()
				.noneMatch(pair -> words.attribute(kind, String.valueOf(pair.getKey())).isPresent())) {
			found = clause.getLabel() == null ? plainSet(parent, kind.tag())
					: parent.children(kind.tag()).stream().filter(set -> set.id().equals(clause.getLabel())).findAny();
		} else if (words.kind(parent.tag()).wrappers().contains(kind.tag()) || parent.tag().equals("configuration")) {
			found = parent.child(kind.tag());
			found.filter(_ -> clause.getLabel() != null).ifPresent(old -> old.set("id", clause.getLabel()));
		}
		return found.orElseGet(() -> {
			parent.children().add(StatedAttributes.element(kind.tag(), clause, clause.getLabel()));
			return parent.children().getLast();
		});
	}

	/** The set that a line without a label continues. Agents keep their own sets among the properties. */
	public static Optional<ConfigElement> plainSet(ConfigElement parent, String tag) {
		return parent.children(tag).stream().filter(set -> set.child("rule").isEmpty() && set.value("id-ref").isEmpty()
				&& (!parent.tag().equals("crm_config") || set.id().matches("|cib-bootstrap-options"))).findFirst();
	}

	private void describe(ConfigElement element, CibClause clause) {
		Vocabulary.Kind kind = words.kind(element.tag());
		if (clause.getAction() != null) {
			element.set("name", Effective.set(clause.getAction(), clause, Literals.CIB_CLAUSE__ACTION))
					.set("interval", clause.getAction().equals("monitor") ? "60s" : style == CibStyle.CRM ? "0" : "0s");
		}
		attributes.addRules(element, clause.getRules());
		for (CibPair pair : clause.getPairs()) {
			String key = Objects.toString(pair.getKey(), "");
			if (kind.isSet()) {
				words.attribute(kind, key)
						.ifPresentOrElse(name -> attributes.set(element, name, pair), () -> put(element, key, pair));
			} else if (key.equals(NODE_ORDER) && kind.tag().equals("cib")) {
				List<String> names = List.of(CibStatements.value(pair).value().split("[\\s,]+")).reversed();
				new CibView(element).section("nodes")
						.sort(Comparator.comparingInt(node -> -names.indexOf(node.value("uname").orElse(""))));
			} else if (key.equals("status") && kind.tag().equals("cib")
					&& CibStatements.value(pair).value().equals(NO_VALUE)) {
				element.children().removeAll(element.children("status"));
			} else if (key.equals(CHECK_LEVEL) && clause.getAction() != null) {
				put(part(element, "instance_attributes").set("id", ""), key, pair);
			} else {
				attributes.set(element, key, pair);
			}
		}
		fill(element, clause);
	}

	private void put(ConfigElement set, String key, CibPair pair) {
		Effective<String> value = CibStatements.value(pair);
		for (ConfigElement old : set.children()) {
			if (name(old).equals(key)) {
				if (old.origin().element() instanceof CibPair) {
					mistakes.add(pair, "it is set twice");
				}
				set.children().remove(old);
				break;
			}
		}
		set.add(Vocabulary.PAIR, new Origin.Set(pair, Literals.CIB_PAIR__KEY))
				.set("id", Objects.toString(pair.getId(), "")).set("name", key);
		if (!value.value().equals(NO_VALUE)) {
			set.children().getLast().set("value", value);
		}
	}

	private void suggest(ConfigElement resource, CibClause clause) {
		Optional<List<Map<String, String>>> suggested = SuggestedOperations.of(CibView.agent(resource));
		if (suggested.isEmpty() || !clause.getPairs().isEmpty()) {
			String advice = AgentCatalog.meant(CibView.agent(resource), AgentCatalog.agents())
					.filter(meant -> SuggestedOperations.of(meant).isPresent())
					.map(meant -> "did you mean " + meant + "?").orElse("list its operations");
			mistakes.add(clause, suggested.isEmpty() ? "the defaults of this agent are not known; " + advice
					: "'op defaults' takes no values; add a line such as op start timeout=60s");
			return;
		}
		ConfigElement list = part(resource, "operations");
		Set<String> written = list.children().stream().map(StatedElements::name).collect(Collectors.toSet());
		suggested.get().stream().filter(SuggestedOperations::isPlain)
				.filter(operation -> !written.contains(operation.get("name"))).forEach(
				operation -> operation.forEach(list.add("op", new Origin.Default(clause, "the agent's metadata"))
						.set("id", "")::set));
		list.children().sort(Comparator.comparing(StatedElements::name));
	}

	private static String name(ConfigElement element) {
		return element.value("name").orElse("");
	}
}
