package org.clusterwright.model.cib;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.agents.ParameterKind;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.CibRule;
import org.clusterwright.model.design.CibTerm;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.TextValue;
import org.eclipse.emf.ecore.EAttribute;
import org.eclipse.emf.ecore.EObject;

/**
 * A place where a statement names a resource or a node. It is text and no link, because what it names may be generated
 * by a service, by storage or by a fence device.
 *
 * @param start where the name begins in the feature's value
 */
public record NameUse(EObject owner, EAttribute feature, int start, String name, boolean isNode) {
	private static final Pattern FIRST = Pattern.compile("^([^/:][^:]*+)");
	private static final Pattern TEMPLATE = Pattern.compile("^@(.++)");
	private static final Pattern LISTED = Pattern.compile("([^\\s,;]++)");
	private static final Pattern MAPPED = Pattern.compile("(?<![^\\s;])([^\\s;:=]++)[:=]");
	private static final Pattern COMPARED = Pattern.compile("#uname\\s++(?:eq|ne)\\s++(?:string\\s++)?'?([\\w.-]++)");
	/** The node attribute with a resource's promotion score. */
	private static final Pattern SCORED = Pattern.compile("(?<![\\w.-])master-([\\w.-]++)");

	/** In the order of the text. */
	public static List<NameUse> in(Cluster design) {
		List<NameUse> uses = new ArrayList<>();
		design.eAllContents().forEachRemaining(element -> uses.addAll(of(element)));
		return uses;
	}

	public static List<NameUse> of(EObject element) {
		if (element instanceof ResourceStatement) {
			return find(element, Literals.RESOURCE_STATEMENT__AGENT, TEMPLATE, false);
		} else if (element instanceof CibRule) {
			return Stream.concat(find(element, Literals.CIB_RULE__TEXT, COMPARED, true).stream(),
					find(element, Literals.CIB_RULE__TEXT, SCORED, false).stream())
					.sorted(Comparator.comparingInt(NameUse::start)).toList();
		} else if (!(element instanceof TextValue)) {
			return List.of();
		}
		String role = switch (element.eContainer()) {
			case CibTerm term -> "link " + Objects.toString(term.getLink(), "with");
			case CibPair pair when pair.eContainer() instanceof CibClause clause
					&& "fencing-level".equals(clause.getKind()) ->
				"level " + pair.getKey();
			case CibPair pair -> String.valueOf(pair.getKey());
			case Option option when option.eContainer() instanceof FenceDevice -> String.valueOf(option.getKey());
			case Option option when isResource(option.eContainer()) -> String.valueOf(option.getKey());
			case Setting setting when isResource(setting.eContainer()) -> String.valueOf(setting.getKey());
			case null, default -> "";
		};
		if (ParameterKind.NODE_MAP.includes(role)) {
			return find(element, Literals.TEXT_VALUE__TEXT, MAPPED, true);
		} else if (isNodeList(element)) {
			return find(element, Literals.TEXT_VALUE__TEXT, ParameterKind.LISTED_NODE, true);
		}
		return switch (role) {
			case "link with", "link then", "id-ref",
					"set-id-ref" -> find(element, Literals.TEXT_VALUE__TEXT, FIRST, false);
			case "score-attribute" -> find(element, Literals.TEXT_VALUE__TEXT, SCORED, false);
			case "level devices" -> find(element, Literals.TEXT_VALUE__TEXT, LISTED, false);
			case "link prefers", "link avoids", "level target", "pcmk_host_list", StatedElements.NODE_ORDER ->
				find(element, Literals.TEXT_VALUE__TEXT, LISTED, true);
			case "pcmk_host_map" -> find(element, Literals.TEXT_VALUE__TEXT, MAPPED, true);
			default -> List.of();
		};
	}

	/** Whether a value lists the nodes of its resource by their own names, and not by aliases. */
	public static boolean isNodeList(EObject value) {
		EObject parameter = value.eContainer();
		return ParameterKind.NODE_LIST.includes(key(parameter)) && parameter.eContainer().eContents().stream()
				.noneMatch(other -> ParameterKind.ALIASES.includes(key(other)));
	}

	/** Whether it is in a resource of a service. */
	public boolean isInService() {
		return isResource(owner.eContainer().eContainer());
	}

	private static boolean isResource(EObject element) {
		return element instanceof ServiceResource || element instanceof ResourceDefinition;
	}

	private static String key(EObject parameter) {
		return String.valueOf(switch (parameter) {
			case CibPair pair -> pair.getKey();
			case Option option -> option.getKey();
			case Setting setting -> setting.getKey();
			case null, default -> "";
		});
	}

	private static List<NameUse> find(EObject owner, EAttribute feature, Pattern names, boolean isNode) {
		return names.matcher(Objects.toString(owner.eGet(feature), "")).results()
				.map(name -> new NameUse(owner, feature, name.start(1), name.group(1), isNode)).toList();
	}

	/** What can be named in a CIB, by name. A remote resource is both a resource and a node. */
	public static Map<String, ConfigElement> targets(CibView cib, boolean nodes) {
		Map<String, ConfigElement> found = new LinkedHashMap<>();
		if (nodes) {
			cib.section("nodes").forEach(node -> node.value("uname").ifPresent(name -> found.put(name, node)));
		}
		Stream.concat(cib.resources().stream(), cib.section("tags").stream())
				.filter(resource -> !nodes || CibView.agent(resource).equals(StatedElements.REMOTE))
				.forEach(resource -> found.put(resource.id(), resource));
		return found;
	}

	/** Go through several uses backward, since one value can hold many. */
	public void rename(String next) {
		String text = (String) owner.eGet(feature);
		owner.eSet(feature, text.substring(0, start) + next + text.substring(start + name.length()));
	}
}
