package org.clusterwright.formats.cib;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.text.WordList;

/** Tells which further files would explain more about a CIB's resources. */
final class ResourceNotes {
	private final DesignDraft draft;
	private final FoundFile file;
	private final ResourceGraph cib;
	private final EffectiveCluster cluster;

	ResourceNotes(DesignDraft draft, FoundFile file, ResourceGraph cib) {
		this.draft = draft;
		this.file = file;
		this.cib = cib;
		cluster = draft.effective();
	}

	void write() {
		missing("ocf:linbit:drbd", "drbd_resource", name -> cluster.replication().resources().stream()
				.anyMatch(resource -> resource.name().value().equals(name)) || isRawReplica(name),
				"to get the disks and the replication of %s, import /etc/drbd.d too");
		missing("ocf:heartbeat:LVM-activate", "vgname", this::hasGroup,
				"to get the volumes of %s, import /etc/lvm/backup too");
		missing("ocf:heartbeat:LVM", "volgrpname", this::hasGroup,
				"to get the volumes of %s, import /etc/lvm/backup too");
		Set<String> guests = Statements.all(draft.design(), Guest.class).stream()
				.filter(guest -> !guest.getStatements().isEmpty()).map(guest -> guest.getName() + ".xml")
				.collect(Collectors.toSet());
		missing("ocf:heartbeat:VirtualDomain", "config", path -> guests.contains(path.replaceFirst(".*/", "")),
				"to get the guests' memory, disks and networks, import %s too");
	}

	private boolean isRawReplica(String name) {
		Pattern head = Pattern.compile("\\bresource\\s+\"?" + Pattern.quote(name) + "\"?\\s*\\{");
		return Statements.all(draft.design(), Raw.class).stream().anyMatch(raw -> head.matcher(raw.getText()).find());
	}

	private boolean hasGroup(String name) {
		return cluster.volumes().groups().stream().anyMatch(group -> group.name().value().equals(name));
	}

	/** One note for all resources of an agent whose parameter names something that the design does not know. */
	private void missing(String agent, String parameter, Predicate<String> isKnown, String advice) {
		Map<String, CibResource> unknown = new LinkedHashMap<>();
		cib.resources().stream().filter(resource -> resource.agent().equals(agent)).forEach(resource -> resource
				.parameter(parameter).filter(isKnown.negate())
				.ifPresent(value -> unknown.putIfAbsent(value, resource)));
		if (!unknown.isEmpty()) {
			List<String> names = new ArrayList<>(unknown.keySet().stream().limit(3).toList());
			if (unknown.size() > names.size()) {
				names.add(unknown.size() - names.size() + " more");
			}
			note(unknown.values().iterator().next(), ImportNote.Kind.MISSING, advice.formatted(WordList.of(names)));
		}
	}

	private void note(CibResource resource, ImportNote.Kind kind, String text) {
		Matcher element = Pattern.compile("<" + resource.element().tag() + "\\s[^>]*?\\bid=[\"']"
				+ Pattern.quote(resource.id()) + "[\"']").matcher(file.text());
		draft.note(file, draft.notes().size() < 200 && element.find() ? element.start() : 0, 0, kind, text);
	}
}
