package org.clusterwright.apply.review;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibDifference;
import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.CibSecrets;
import org.clusterwright.apply.review.ConfigurationOutline.Form;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.core.output.write.SecretSource;

/** What it takes to get from the live CIB to another one, in Pacemaker's words. */
final class CibChanges {
	private static final String MEMBERS = "members: ";
	private static final Map<String, String> SECTIONS = Map.of("crm_config", "property");

	private final LiveCib cib;
	private final CibElement live;
	private final Map<String, CibElement> liveIds;

	CibChanges(LiveCib cib) {
		this.cib = cib;
		live = cib.withoutOwnHolds();
		liveIds = live.configuration().byId();
	}

	List<Change> toDesign() {
		return of(cib.differences());
	}

	/** @param template the CIB of another design, with its placeholders */
	List<Change> to(CibElement template) {
		CibSecrets secrets = new CibSecrets(template, Optional.empty());
		CibElement filled = secrets.fill(SecretSource.NONE, Optional.of(live), SecretSource.NONE);
		return of(CibDifference.between(live, cib.merge(live, filled).result(), cib.secrets()));
	}

	private List<Change> of(List<CibDifference> differences) {
		Map<String, List<CibDifference>> owners = new LinkedHashMap<>();
		differences.stream().filter(difference -> !CibEdits.isTemporary(difference.id()))
				.forEach(difference -> owners.computeIfAbsent(difference.owner(), _ -> new ArrayList<>())
						.add(difference));
		List<Change> changes = new ArrayList<>();
		owners.forEach((owner, own) -> changes.addAll(OutlineDifference.between(
				side(owner, own, CibDifference::before), side(owner, own, CibDifference::after))));
		return changes;
	}

	/** Empty if this side lacks the owner. */
	private List<ConfigurationOutline> side(String owner, List<CibDifference> differences, Function<CibDifference,
			String> side) {
		String tag = owner.split(" ")[0];
		List<ConfigurationOutline> parts = new ArrayList<>();
		for (CibDifference difference : differences) {
			String shown = side.apply(difference);
			boolean isOwner = (difference.before() + difference.after()).startsWith("<" + tag + " ");
			if (isOwner && shown.isEmpty()) {
				return List.of();
			}
			if (shown.startsWith(MEMBERS)) {
				Stream.of(shown.substring(MEMBERS.length()).split(", "))
						.forEach(id -> parts.add(ConfigurationOutline.of(Form.MEMBER, id, List.of())));
			} else {
				CibElement.parse(shown.replaceFirst("/?>[^>]*$", "/>"))
						.ifPresent(element -> parts.addAll(isOwner ? attributes(element) : List.of(read(element))));
			}
		}
		return List.of(ConfigurationOutline.of(Form.ELEMENT, label(owner), parts));
	}

	private String label(String owner) {
		String id = owner.substring(owner.indexOf(' ') + 1);
		return Optional.ofNullable(liveIds.get(id)).filter(CibElement::isResource)
				.map(resource -> cib.serviceName(resource.topResource().id())).filter(service -> !service.equals(id))
				.map(service -> owner + " of " + service).orElse(SECTIONS.getOrDefault(owner, owner));
	}

	private static ConfigurationOutline read(CibElement element) {
		if (element.tag().equals("nvpair")) {
			return ConfigurationOutline.value(element.get("name"), element.get("value").isEmpty() ? "\"\""
					: element.get("value"));
		}
		return ConfigurationOutline.of(Form.ELEMENT, (element.tag() + " " + element.id()).strip(), attributes(element));
	}

	private static List<ConfigurationOutline> attributes(CibElement element) {
		return element.attributes().entrySet().stream().filter(attribute -> !attribute.getKey().equals("id"))
				.map(attribute -> ConfigurationOutline.value(attribute.getKey(), attribute.getValue())).toList();
	}
}
