package org.clusterwright.formats.guests;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.ReadError;
import org.clusterwright.formats.ReadResult;
import org.clusterwright.formats.edits.TracedEdits;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.formats.xml.XmlTree;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** The guests' definitions. The cluster starts guests from them. */
public final class LibvirtDomains implements EditableFormat, ImportableFormat {
	/** What a raw fragment of a guest names as its file. */
	static final String RAW_PATH = "libvirt";

	@Override
	public String id() {
		return "libvirt";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		return cluster.guests().described().stream().map(g -> print(cluster, g)).toList();
	}

	/** Guests that only cluster.conf mentions have no known definition. */
	@Override
	public List<NativeFile> compared(EffectiveCluster cluster) {
		return cluster.guests().all().stream().filter(g -> !g.design().getStatements().isEmpty() && NativePath.isSegment(g.name().value() + ".xml"))
				.map(g -> print(cluster, g)).toList();
	}

	private static NativeFile print(EffectiveCluster cluster, EffectiveGuest guest) {
		return new NativeFile.Whole(path(cluster, guest), 0644, NativeSyntax.XML, DomainPrinter.print(guest), Optional.empty());
	}

	private static NativePath path(EffectiveCluster cluster, EffectiveGuest guest) {
		return NativePath.of(cluster.guests().definitions(guest.design()).value(), guest.name().value() + ".xml");
	}

	/** Changed values follow their trace. Anything else, such as a new disk, is read like an imported file. */
	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		ReadResult<XmlTree> read = new XmlParser().read(edited);
		if (!read.errors().isEmpty()) {
			ReadError error = read.errors().getFirst();
			return List.of(NativeChange.of(error.place(), List.of(), "This is not well-formed XML: " + error.message() + ".", Optional.empty()));
		}
		Guest guest = cluster.guests().all().stream().filter(g -> path(cluster, g).equals(file.path())).findFirst().orElseThrow().design();
		Place place = Place.in(edited, Math.max(0, Arrays.mismatch(edited.toCharArray(), file.content().text().toCharArray())), 0);
		Optional<FoundElement> domain = FoundElement.domain(read.tree()).filter(d -> d.value("name").filter(guest.getName()::equals).isPresent());
		if (domain.isEmpty()) {
			return List.of(NativeChange.of(place, List.of(), "This file defines the guest " + guest.getName() + "; rename or remove it in the design.", Optional.of(guest)));
		}
		Cluster copy = EcoreUtil.copy(cluster.design());
		Guest trial = (Guest) copy.getStatements().get(cluster.design().getStatements().indexOf(guest));
		Reach reach = update(trial, domain.get()) ? Reach.RAW : Reach.HERE;
		if (DomainPrinter.print(Stacks.effective(copy).guests().of(trial).orElseThrow()).text().equals(file.content().text())) {
			return List.of(NativeChange.spelling(place, "Only the layout differs, and the design does not store that."));
		}
		boolean sameLines = edited.lines().count() == file.content().text().lines().count();
		List<NativeChange> traced = sameLines ? new TracedEdits(this, cluster, node, file, edited).changes() : List.of();
		Optional<NativeChange> untraced = traced.stream().filter(c -> c.ways().isEmpty()).findFirst();
		if (sameLines && untraced.isEmpty()) {
			return traced;
		}
		DesignChange way = new DesignChange(reach, "guest " + guest.getName() + ": match the edited definition", () -> update(guest, domain.get()));
		String refusal = "The guest has no parameter for this. Disks must be volumes of the design, and interfaces must be on its bridges.";
		return List.of(NativeChange.of(place, List.of(way), untraced.map(NativeChange::refusal).orElse(refusal), Optional.of(guest)));
	}

	/** Returns whether it took more than parameters. */
	private static boolean update(Guest guest, FoundElement domain) {
		DesignDraft draft = new DesignDraft((Cluster) guest.eContainer(), name -> true);
		DomainToDesign change = new DomainToDesign(draft, draft.effective(), guest, domain);
		change.statements();
		return change.overrides(draft.effective(), true);
	}

	@Override
	public boolean wants(String path) {
		return path.matches("(?:/etc|/etc/pacemaker(?!/cib)|/shared|.*/definitions|.*/libvirt/qemu)/[^/]+\\.xml|.*/virsh_[^/]*dumpxml[^/]*");
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files("/shared/definitions/*.xml"), Probe.files("/var/lib/libvirt/cluster/definitions/*.xml"), Probe.files("/etc/pacemaker/*.xml"),
				Probe.files("/etc/libvirt/qemu/*.xml"));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return file.text().contains("<domain") && FoundElement.domain(new XmlParser().read(file.text()).tree()).isPresent();
	}

	/** Guests refer to volumes, which are only complete once the storage formats have finished. */
	@Override
	public void finish(List<FoundFile> files, DesignDraft draft) {
		new DomainImport(draft).read(files);
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		List<NativeFact> facts = new ArrayList<>();
		FoundElement.domain(new XmlParser().read(text).tree())
				.ifPresent(d -> d.facts("guest " + d.value("name").filter(NativePath::isSegment).orElse("without a name"), facts));
		return facts;
	}

	@Override
	public boolean leftAlone(NativeFact fact) {
		return fact.value().equals(FoundElement.RUNTIME);
	}

	@Override
	public String precedence(FoundFile used, FoundFile other) {
		return DomainImport.isLocalCopy(used) == DomainImport.isLocalCopy(other) ? "it was read first" : "the cluster starts the guest from it";
	}
}
