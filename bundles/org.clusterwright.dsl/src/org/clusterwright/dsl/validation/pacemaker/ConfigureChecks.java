package org.clusterwright.dsl.validation.pacemaker;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.CibStyle;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigDiff;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.config.NodeCopies;
import org.clusterwright.model.config.Overrides;
import org.clusterwright.model.config.Vocabulary;
import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.CibStatement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.Configure;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.secrets.PasswordFinder;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.stack.pacemaker.CorosyncTree;
import org.clusterwright.model.text.CibValues;
import org.clusterwright.model.values.Spelling;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;
import org.eclipse.xtext.nodemodel.INode;
import org.eclipse.xtext.nodemodel.util.NodeModelUtils;
import org.eclipse.xtext.validation.Check;

/** Whether Pacemaker and corosync accept their files once the {@code configure} blocks are applied. */
@ForStack(family = StackFamily.PACEMAKER)
public class ConfigureChecks extends DslChecks {
	/** Begins the reason for an element that lacks a part. */
	public static final String LACKS = "it needs ";
	private static final Pattern XML_NAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_.:-]*");
	private static final Pattern COROSYNC_KEY = Pattern.compile("[\\w./-]+(?::[0-9]+)?");
	private static final Pattern SCORE = Pattern.compile("[+-]?(?:INFINITY|[0-9]+)");
	private static final Pattern NOT_IN_XML = Pattern.compile("[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f]");
	private static final Pattern NOT_IN_COROSYNC = Pattern.compile("[\\x00-\\x08\\x0a-\\x1f{]");
	private static final Pattern ALERT_SAMPLE = Pattern.compile("/usr/share/pacemaker/alerts/[\\w.-]+");
	/** A name with a leading hyphen would be an option to pcs and crm, and a provider is part of a path. */
	private static final Pattern PARAMETER = Pattern.compile("[^\\s=-][^\\s=]*");
	private static final Pattern PROVIDER = Pattern.compile("\\.?\\w[\\w.-]*");
	private static final Set<String> OF_IMPORTS = Set.of("validate-with", "crm_feature_set", "dc-version", "set-id", "id");
	/** Their ids refer to other elements. */
	private static final Set<String> REFERENCES = Set.of("resource_ref", "obj_ref", "role");
	/** What an element needs: one of the alternatives, each a list of attributes or children. */
	private static final Map<String, List<String>> NEEDS = Map.of("primitive", List.of("class type", "template"), "group", List.of("primitive"),
			"clone", List.of("primitive", "group"), "rsc_order", List.of("first then", "resource_set"), "rsc_colocation", List.of("rsc with-rsc", "resource_set"),
			"rsc_location", List.of("node score", "rule"), "fencing-level", List.of("target", "target-pattern", "target-attribute target-value"),
			"cib", List.of("configuration"), "configuration", List.of("crm_config nodes resources constraints"));

	@Check
	public void resultIsValid(Configure block) {
		if (!ConfigFile.STATUS.word().equals(block.getName())) {
			check(effective(block), ConfigFile.of(block));
			return;
		}
		ConfigElement status = new ConfigElement("status", Origin.derived(block, ""));
		Overrides.apply(ConfigFile.STATUS, effective(block).design(), status).forEach(m -> report(m.code(), m.entry(), Literals.CONFIG_ENTRY__KEY, m.args().toArray()));
		status.all().forEach(element -> syntax(element, XML_NAME, NOT_IN_XML));
	}

	@Check
	public void statementsAreValid(Cluster design) {
		if (ConfigFile.CIB.block(design).isEmpty() && CibStatements.isWritten(design)) {
			check(effective(design), Optional.of(ConfigFile.CIB));
		}
	}

	/** Otherwise a forgotten value would take the first word of the next line. */
	@Check
	public void valueFollowsItsName(CibPair pair) {
		INode value = pair.getValues().isEmpty() ? null : NodeModelUtils.getNode(pair.getValues().getFirst());
		if (value != null && value.getOffset() > value.getTotalOffset()) {
			report(Code.CONFIG_INVALID, pair, Literals.CIB_PAIR__KEY, pair.getKey(), "its value must follow = directly; write \"\" for an empty one");
		} else if (value != null && value.getRootNode().getText().startsWith("//", NodeModelUtils.getNode(pair).getEndOffset())) {
			report(Code.CONFIG_INVALID, pair, Literals.CIB_PAIR__VALUES, pair.getKey(), "// starts a comment; put the value in double quotes");
		}
	}

	/** Only an import by an earlier release has reason to say these things beside services. */
	@Check
	public void isNoOldImport(Configure block) {
		if (block.eContainer() instanceof Cluster design && ConfigFile.CIB.word().equals(block.getName()) && CibStatements.addsDefaults(design)
				&& (CibStyle.of(design) == CibStyle.PCS || EcoreUtil2.getAllContentsOfType(block, ConfigEntry.class).stream()
						.anyMatch(entry -> OF_IMPORTS.contains(String.valueOf(entry.getKey()))))) {
			report(Code.OLD_IMPORT, block, Literals.NAMED__NAME);
		}
	}

	private void check(EffectiveCluster cluster, Optional<ConfigFile> checked) {
		checked.ifPresent(file -> {
			ConfigElement tree = file == ConfigFile.CIB ? CibTree.derived(cluster) : CorosyncTree.derived(cluster);
			Overrides.apply(file, cluster.design(), tree).forEach(m -> report(m.code(), m.entry(), Literals.CONFIG_ENTRY__KEY, m.args().toArray()));
			tree.all().forEach(element -> commands(cluster, element));
			if (file == ConfigFile.CIB) {
				tree.all().forEach(element -> syntax(element, XML_NAME, NOT_IN_XML));
				cib(tree);
			} else {
				NodeCopies.blocks(cluster.design()).forEach(block -> nodeCopy(cluster, block));
				tree.all().forEach(section -> syntax(section, COROSYNC_KEY, NOT_IN_COROSYNC));
				tree.all().map(section -> section.attributes().get("logfile")).filter(Objects::nonNull).forEach(this::logFile);
				tree.all().map(section -> section.attributes().get("crypto_hash")).filter(hash -> hash != null && isWritten(hash.origin()) && hash.value().equals("none"))
						.forEach(hash -> at(Code.UNSAFE_PROPERTY, hash.origin(), "crypto_hash none", "any host on the cluster network can join"));
			}
		});
	}

	private void nodeCopy(EffectiveCluster cluster, ConfigEntry block) {
		ConfigElement own = CorosyncTree.of(cluster);
		Overrides.applyOwn(block, own)
				.forEach(m -> report(m.code(), m.entry(), Literals.CONFIG_ENTRY__KEY, m.args().toArray()));
		own.all().forEach(section -> syntax(section, COROSYNC_KEY, NOT_IN_COROSYNC));
		own.all().map(section -> section.attributes().get("logfile")).filter(Objects::nonNull).forEach(this::logFile);
		String head = NodeCopies.WORD + " " + NodeCopies.nodeName(block);
		if (cluster.nodes().stream().noneMatch(node -> NodeCopies.block(cluster.design(), node).orElse(null) == block)) {
			report(Code.CONFIG_INVALID, block, Literals.CONFIG_ENTRY__KEY, head,
					"name one node as Pacemaker knows it, and each only once");
		} else if (!ConfigDiff.between(ConfigFile.COROSYNC, NodeCopies.takeLocal(CorosyncTree.of(cluster), own), own)
				.isEmpty()) {
			report(Code.CONFIG_INVALID, block, Literals.CONFIG_ENTRY__KEY, head, "nodes may differ only in totem's "
					+ "nodeid, an interface's bindnetaddr, and logging, system, resources, uidgid and qb");
		}
	}

	/** Tells the reader of somebody else's design what the nodes would run. */
	private void commands(EffectiveCluster cluster, ConfigElement element) {
		element.attributes().forEach((key, value) -> {
			boolean program = key.startsWith("exec_") && element.tag().equals("heuristics") || key.equals("type") && value.value().startsWith("/")
					|| key.equals("path") && element.tag().equals("alert") && !ALERT_SAMPLE.matcher(value.value()).matches();
			if (isWritten(value.origin()) && (program || key.equals("value"))) {
				Optional<String> command = program ? Optional.of(value.value())
						: element.value("name").flatMap(name -> cluster.files().rootCommand(value.origin().element(), name, value.value()));
				command.ifPresent(c -> at(Code.RUN_BY_ROOT, value.origin(), c.replaceAll("\\p{Cntrl}", "?")));
			}
		});
	}

	private void logFile(Effective<String> path) {
		try {
			ValueType.WRITTEN.check(path.value());
		} catch (IllegalArgumentException e) {
			if (isWritten(path.origin())) {
				invalid(path.origin(), "logfile", e.getMessage());
			}
		}
	}

	private void syntax(ConfigElement element, Pattern name, Pattern forbidden) {
		// Corosync starts with a section such as "interface: {", and ignores it.
		if (!element.tag().isEmpty() && !name.matcher(element.tag().replaceFirst("(?<=.):$", "")).matches()) {
			invalid(element.origin(), element.tag(), "that name is not allowed in this file");
		}
		element.attributes().forEach((key, value) -> {
			if (isWritten(value.origin()) && (!name.matcher(key).matches() || forbidden.matcher(value.value()).find())) {
				invalid(value.origin(), key, "it contains a character that the file cannot hold");
			}
		});
	}

	private void cib(ConfigElement root) {
		List<ConfigElement> all = root.children("configuration").stream().flatMap(ConfigElement::all).toList();
		Set<String> ids = ids(all);
		CibView cib = new CibView(root);
		Set<String> nodes = new HashSet<>(ids);
		cib.section("nodes").forEach(node -> node.value("uname").ifPresent(nodes::add));
		cib.resources().stream().map(r -> CibView.meta(r).get("remote-node")).filter(Objects::nonNull).forEach(name -> nodes.add(name.value()));
		complete(root);
		for (ConfigElement element : all) {
			complete(element);
			element.attributes().forEach((name, value) -> {
				problem(element, name, value, ids).ifPresent(why -> invalid(value.origin(), title(element), why));
				if ((name.equals("node") || name.equals("target")) && !nodes.contains(value.value())
						&& cib.section("resources").stream().noneMatch(r -> r.tag().equals("bundle") && value.value().startsWith(r.id() + "-"))) {
					at(Code.CONFIG_UNKNOWN_NODE, value.origin(), value.value(),
							nodes.stream().filter(n -> n.startsWith(value.value() + ".")).sorted().findFirst().map(n -> "; use its full host name, " + n).orElse(""));
				}
			});
			literalPassword(element);
		}
	}

	private Set<String> ids(List<ConfigElement> all) {
		Map<String, ConfigElement> ids = new HashMap<>();
		for (ConfigElement element : all) {
			if (element.value("id").isPresent() && !REFERENCES.contains(element.tag()) && !Set.of("node", "acl_target", "acl_group").contains(element.tag())) {
				ConfigElement other = ids.putIfAbsent(element.id(), element);
				if (other != null) {
					invalid(isWritten(element.origin()) ? element.origin() : other.origin(), title(element), "another element has the same ID");
				} else if (!XML_NAME.matcher(element.id()).matches() || element.origin().element() instanceof ResourceStatement && element.id().contains(":")) {
					invalid(element.origin(), title(element), "an ID must start with a letter and contain only letters, digits, '.', '_' and '-'");
				}
			}
		}
		return ids.keySet();
	}

	private void complete(ConfigElement element) {
		if (element.value("id-ref").isPresent()) {
			return;
		}
		kind(element).attributes().values().stream().filter(a -> a.required() && element.value(a.name()).isEmpty())
				.forEach(a -> invalid(element.origin(), title(element), LACKS + a.name()));
		List<String> choices = NEEDS.getOrDefault(element.tag(), List.of());
		Predicate<String> has = part -> element.value(part).isPresent() || element.child(part).isPresent();
		if (!choices.isEmpty() && choices.stream().noneMatch(choice -> Stream.of(choice.split(" ")).allMatch(has))) {
			String needs = choices.stream().map(c -> c.replace("class type", "agent").replace("resource_set", "set").replace(" ", " and ")).collect(Collectors.joining(", or "));
			invalid(element.origin(), title(element), LACKS + needs + meant(element));
		}
	}

	/** A block whose name is misspelled adds an element instead of changing one. */
	private String meant(ConfigElement element) {
		if (!(EcoreUtil.getRootContainer(element.origin().element()) instanceof Cluster design) || !element.tag().equals("primitive")) {
			return "";
		}
		return CibTree.graph(effective(design)).resources().stream().filter(other -> !isWritten(other.element().origin())).map(other -> other.id())
				.filter(id -> !id.equals(element.id()) && Spelling.distance(id.toLowerCase(Locale.ROOT), element.id().toLowerCase(Locale.ROOT)) <= 1).findFirst()
				.map(id -> "; the design's statements call one '" + id + "'").orElse("");
	}

	private static Optional<String> problem(ConfigElement element, String name, Effective<String> found, Set<String> ids) {
		String value = found.value();
		List<String> choices = Optional.ofNullable(kind(element).attributes().get(name)).map(Vocabulary.Attribute::choices).orElse(List.of());
		return switch (name.equals("id") && REFERENCES.contains(element.tag()) ? "id-ref" : name) {
			case "rsc", "with-rsc", "first", "then", "template", "id-ref", "reference", "devices" ->
				Stream.of(value.split(",")).filter(id -> !ids.contains(id) && !id.equals("watchdog")).findFirst().map(id -> "nothing has the id " + id
						+ Spelling.nearest(id, ids, 1).stream().findFirst().map(meant -> "; did you mean " + meant + "?").orElse(""));
			case "name" -> unless(!element.tag().equals("nvpair") || PARAMETER.matcher(value).matches(), "a name cannot start with '-' or contain spaces or '='");
			case "class" -> unless(!(found.origin().element() instanceof ResourceStatement) || !value.equals("ocf") || element.value("provider").isPresent(), "an OCF agent is ocf:PROVIDER:TYPE");
			case "provider" -> unless(PROVIDER.matcher(value).matches(), value.isEmpty()
					? "write ocf:PROVIDER:TYPE with single colons" : "a provider is a name, not a path");
			case "score" -> unless(SCORE.matcher(value).matches(), "score must be a number, INFINITY or \"-INFINITY\"");
			case "interval", "timeout" -> unless(!isWritten(found.origin()) || CibValues.millis(value).isPresent(), name + " must be a time such as 30s");
			default -> unless(choices.isEmpty() || choices.contains(value), name + " must be one of " + String.join(", ", choices));
		};
	}

	private void literalPassword(ConfigElement pair) {
		Effective<String> value = pair.attributes().get("value");
		if (value != null && isWritten(value.origin()) && !value.value().isEmpty() && !value.value().contains(Secrets.MARK)) {
			pair.value("name").filter(name -> PasswordFinder.holds(name, value.value()))
					.ifPresent(name -> at(Code.CONFIG_PASSWORD, value.origin(), name));
		}
	}

	private static Optional<String> unless(boolean fine, String problem) {
		return fine ? Optional.empty() : Optional.of(problem);
	}

	private static Vocabulary.Kind kind(ConfigElement element) {
		return ConfigFile.CIB.vocabulary().kind(element.tag());
	}

	private static String title(ConfigElement element) {
		CibStatement statement = EcoreUtil2.getContainerOfType(element.origin().element(), CibStatement.class);
		if (statement != null) {
			return CibStatements.title(statement);
		}
		return (kind(element).word() + " " + element.id()).strip();
	}

	private static boolean isWritten(Origin origin) {
		return CibStatements.isWritten(origin);
	}

	private void invalid(Origin origin, String what, String why) {
		at(Code.CONFIG_INVALID, origin, what, why);
	}

	/** If a generated element is at fault, the block has removed something that it needs. */
	private void at(Code code, Origin origin, Object... args) {
		reportValue(code, code.severity(), new Effective<>("", isWritten(origin) ? origin : Origin.derived(getCurrentObject(), "")), getCurrentObject(), args);
	}
}
