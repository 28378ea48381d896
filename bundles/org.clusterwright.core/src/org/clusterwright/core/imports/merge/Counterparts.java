package org.clusterwright.core.imports.merge;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Bond;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.Bridge;
import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.CibRule;
import org.clusterwright.model.design.CibStatement;
import org.clusterwright.model.design.CibTerm;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.DomainMember;
import org.clusterwright.model.design.DrbdPeer;
import org.clusterwright.model.design.DrbdVolume;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.design.GuestNic;
import org.clusterwright.model.design.Heuristic;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.NodeAddress;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Route;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Statements;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;

/** Pairs the elements of an imported design with those of an existing one. Names that an import makes up, such as those of networks, count least. */
final class Counterparts {

	private static final int MOST_KEYS = 4;

	private final Map<EObject, EObject> existing = new LinkedHashMap<>();

	private Counterparts() {
	}

	/** Maps imported elements to existing ones, parents first. */
	static Map<EObject, EObject> of(Cluster imported, Cluster design) {
		Counterparts pairs = new Counterparts();
		pairs.pair(imported, design);
		Statements.all(imported, FenceDevice.class).stream().filter(device -> !pairs.existing.containsKey(device))
				.forEach(device -> PerNodeForms.template(device, design).ifPresent(template -> pairs.pair(device, template)));
		// Bonds may be grouped differently, and a bridge may have moved.
		for (Class<? extends EObject> type : List.of(Bond.class, Bridge.class)) {
			pairs.pairAll(EcoreUtil2.getAllContentsOfType(imported, type), EcoreUtil2.getAllContentsOfType(design, type));
		}
		return pairs.existing;
	}

	/** The statements of a block, or the parameters of a fence call. */
	static List<? extends Statement> children(EObject element) {
		return switch (element) {
			case Block block -> block.getStatements();
			case FenceCall call -> call.getParameters();
			default -> List.of();
		};
	}

	private void pair(EObject imported, EObject own) {
		existing.put(imported, own);
		pairAll(children(imported), children(own));
		children(imported).stream().filter(existing::containsKey).forEach(child -> pair(child, existing.get(child)));
	}

	private void pairAll(List<? extends EObject> imported, List<? extends EObject> own) {
		List<EObject> free = new ArrayList<>(own);
		for (int rank = 0; rank < MOST_KEYS; rank++) {
			for (EObject element : imported) {
				if (!existing.containsKey(element)) {
					pairBy(rank, element, free);
				}
			}
		}
	}

	private void pairBy(int rank, EObject element, List<EObject> free) {
		Object[] keys = keys(element);
		if (rank < keys.length && keys[rank] != null) {
			free.stream().filter(f -> f.eClass() == element.eClass() && keys[rank].equals(keys(f)[rank])).findFirst().ifPresent(match -> {
				existing.put(element, match);
				free.remove(match);
			});
		}
	}

	/** What identifies an element among its siblings, best first. Null matches nothing; the class matches by position. */
	private Object[] keys(EObject element) {
		return switch (element) {
			case Setting s -> by(s.getKey());
			case Option o -> by(o.getKey());
			case ConfigEntry e -> by(e.getKey() + Parameters.texts(e.getValues()), e.getStatements().isEmpty() ? e.getKey() : null);
			case CibPair p -> by(p.getKey());
			case CibTerm t -> by(t.eClass());
			case CibRule r -> by(r.getText(), r.eClass());
			case ResourceStatement r -> by(r.getName());
			case CibStatement s -> by(CibStatements.title(s));
			case Raw r -> by(r.getPath() + r.getAnchor() + r.getText(), r.getPath() + r.getAnchor());
			case Network n -> by(n.getSubnet(), name(n.getBridge()), n.getBond() == null ? n.getNic() : name(n.getBond()) + "." + n.getVlan(), n.getName());
			case Bonds b -> by(name(b.getBonds().getFirst()), b.eClass());
			case Node n -> by(n.getName(), n.getName().replaceFirst("\\.\\D.*", ""));
			case Pdu p -> by(p.getName(), p.getAddress());
			case FenceDevice d -> by(d.getName(), d.getPattern());
			case FenceCall c -> by(target(c.getDevice()), c.eClass());
			case NodeAddress a -> by(target(a.getNetwork()));
			case Route r -> by(r.getDestination());
			case Heuristic h -> by(h.getProgram(), h.eClass());
			case Partition p -> by(p.getNumber());
			case DrbdVolume v -> by(v.getNumber());
			case DrbdPeer p -> by(target(p.getNode()));
			case DomainMember m -> by(target(m.getNode()));
			case GuestDisk d -> by(name(d.getResource() != null ? d.getResource() : d.getVolume()), d.eClass());
			case GuestNic n -> by(n.getMac(), n.eClass());
			case VmService v -> by(name(v.getGuest()));
			case ResourceDefinition r -> by(r.getType() + " " + r.getName());
			case ServiceResource r -> by(r.getType() + " " + r.getName(), r.getType());
			case Named n -> by(n.getName());
			default -> by(element.eClass());
		};
	}

	private EObject target(EObject referenced) {
		return existing.getOrDefault(referenced, referenced);
	}

	private static String name(Named named) {
		return named == null ? null : named.getName();
	}

	private static Object[] by(Object... keys) {
		return keys;
	}
}
