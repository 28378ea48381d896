package org.clusterwright.apply.review;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibSecrets;
import org.clusterwright.apply.review.ConfigurationOutline.Form;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.WrittenPasswords;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.Configure;
import org.clusterwright.model.design.ConstraintStatement;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceMethod;
import org.clusterwright.model.design.Heuristic;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.secrets.CheckCommand;
import org.clusterwright.model.secrets.StandIns;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EStructuralFeature;
import org.eclipse.xtext.nodemodel.ILeafNode;
import org.eclipse.xtext.nodemodel.INode;
import org.eclipse.xtext.nodemodel.util.NodeModelUtils;

/** Reads a design's statements as outlines, with their values as they are written. */
final class DesignOutline {
	/** The features whose elements are parts of their own. Any other is one value. */
	private static final Set<String> NESTING = Set.of("statements", "pairs", "parameters");
	private static final Pattern STAND_IN = Pattern.compile("secret \"?" + StandIns.PREFIX + "[\\w.-]+\"?");

	private final WrittenPasswords passwords;
	private final Set<EObject> skipped;

	private DesignOutline(ParsedDesign design, Set<EObject> skipped) {
		this.skipped = skipped;
		passwords = new WrittenPasswords(design);
	}

	/** Without the cluster's name and version. */
	static List<ConfigurationOutline> of(ParsedDesign design) {
		return without(design, Set.of());
	}

	/** Also without what either design leaves to the cluster. */
	static List<ConfigurationOutline> of(Design own, Design other) {
		return without(own.parsed(), Stream.of(own, other)
				.filter(_ -> own.software().hasCib() && other.software().hasCib())
				.flatMap(either -> LiveCib.stateIn(own, either).stream())
				.map(element -> element.origin().element()).collect(Collectors.toSet()));
	}

	private static List<ConfigurationOutline> without(ParsedDesign design, Set<EObject> skipped) {
		DesignOutline reader = new DesignOutline(design, skipped);
		return ConfigurationOutline.of(Form.SECTION, "", design.root().stream()
				.flatMap(root -> root.getStatements().stream())
				.flatMap(reader::read).toList()).parts();
	}

	private Stream<ConfigurationOutline> read(EObject element) {
		if (skipped.contains(element)) {
			return Stream.empty();
		}
		return switch (element) {
			// Any of its arguments may be a password.
			case Setting setting when CheckCommand.KEY.equals(setting.getKey()) ->
				Stream.of(new ConfigurationOutline(Form.TEXT, CheckCommand.KEY, text(setting, "values"), List.of()));
			case Setting setting -> value(setting.getKey(), setting).map(own -> own.withDefault(defaultOf(setting)));
			case Option option -> value(option.getKey(), option);
			case CibPair pair -> value(pair.getKey(), pair);
			case ConfigEntry entry when entry.getStatements().isEmpty() -> value(entry.getKey(), entry);
			case Raw raw -> Stream.of(new ConfigurationOutline(Form.TEXT, "raw " + raw.getPath()
					+ (raw.getAnchor() == null ? "" : " at " + raw.getAnchor()), text(raw, "text"), List.of()));
			case CibClause clause when label(clause).equals("params") && clause.getRules().isEmpty() ->
				parts(clause).stream();
			// A service is a list of resources, however deep they are nested.
			case ServiceResource resource ->
					Stream.concat(Stream.of(ConfigurationOutline.of(Form.MEMBER, label(resource),
					parts(resource).stream().filter(part -> part.form() != Form.MEMBER).toList())),
					resource.getStatements().stream().filter(ServiceResource.class::isInstance).flatMap(this::read));
			default -> Stream.of(ConfigurationOutline.of(form(element), label(element), parts(element)));
		};
	}

	private Stream<ConfigurationOutline> value(String key, EObject parameter) {
		String text = text(parameter, "values");
		return Stream.of(ConfigurationOutline.value(key, text.isEmpty() ? "yes" : text));
	}

	/** Only for a vm. Other blocks may inherit a value, and the catalog's default would then mislead. */
	private static String defaultOf(Setting setting) {
		return setting.eContainer() instanceof VmService vm
				? Stacks.catalog(vm).spec(vm, setting.getKey()).flatMap(SettingSpec::defaultText).orElse("") : "";
	}

	private static Form form(EObject element) {
		if (element instanceof Section || element instanceof Drbd || element instanceof Configure
				|| element instanceof ConfigEntry entry && entry.getValues().isEmpty()
				|| element instanceof CibClause clause && clause.getRules().isEmpty()
						&& clause.getKind().matches("meta|attributes|utilization|property|\\w+_defaults")) {
			return Form.SECTION;
		}
		return element instanceof FenceMethod || element instanceof FenceCall
				|| element instanceof ResourceStatement && !(element.eContainer() instanceof Cluster)
						? Form.MEMBER : Form.ELEMENT;
	}

	private String label(EObject element) {
		return switch (element) {
			case ServiceResource resource when resource.getType().equals("ip") -> "address " + resource.getName();
			case Section section -> section.getName();
			case Drbd _ -> "drbd";
			case Configure configure -> "configure " + configure.getName();
			case Bonds bonds -> "bond " + text(bonds, "bonds");
			case ConfigEntry entry -> (entry.getKey() + " " + text(entry, "values")).strip();
			case ConstraintStatement constraint when constraint.getLabel() == null ->
				constraint.getKind() + " " + text(constraint, "terms");
			// Its usual name is its command, which may have a password.
			case Heuristic _ -> "heuristic";
			// It is listed below its disk.
			case Partition partition -> "partition " + partition.getNumber();
			default -> ElementNames.own(element);
		};
	}

	private List<ConfigurationOutline> parts(EObject element) {
		String label = " " + label(element) + " ";
		List<ConfigurationOutline> parts = new ArrayList<>();
		for (EStructuralFeature feature : element.eClass().getEAllStructuralFeatures()) {
			String name = feature.getName();
			if (!element.eIsSet(feature) || NESTING.contains(name) || name.equals("type")
					|| name.equals("label") && element instanceof ConstraintStatement
					|| name.equals("label") && element instanceof CibClause) {
				continue;
			}
			String text = element.eGet(feature) instanceof Boolean ? "yes" : text(element, name);
			if (!label.contains(" " + text + " ")) {
				parts.add(ConfigurationOutline.value(name.replaceAll("[A-Z]", " $0").toLowerCase(Locale.ROOT), text));
			}
		}
		element.eContents().stream().filter(child -> NESTING.contains(child.eContainingFeature().getName()))
				.flatMap(this::read).forEach(parts::add);
		return parts;
	}

	private String text(EObject element, String feature) {
		String text = NodeModelUtils.findNodesForFeature(element, element.eClass().getEStructuralFeature(feature))
				.stream().map(this::text).collect(Collectors.joining(feature.equals("terms") ? " " : ", "));
		// Stand-ins are named after their place, so they would change with it.
		return Secrets.PLACEHOLDER.matcher(STAND_IN.matcher(text).replaceAll(CibSecrets.HIDDEN))
				.replaceAll(found -> found.group(1).startsWith(StandIns.PREFIX) ? CibSecrets.HIDDEN : "$0");
	}

	private String text(INode node) {
		List<String> words = new ArrayList<>();
		for (ILeafNode leaf : node.getLeafNodes()) {
			if (!leaf.isHidden()) {
				words.add(passwords.masked(leaf).strip().replaceFirst("^\"([^\\s\"]+)\"$", "$1"));
			}
		}
		return String.join(" ", words);
	}
}
