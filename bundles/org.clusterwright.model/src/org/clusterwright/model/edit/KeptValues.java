package org.clusterwright.model.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/**
 * Keeps an edit of one element from changing another. Much of a design follows from who is there and in which order: a node's id and with it its addresses, a
 * DRBD resource's device and port, what is left of a disk. Where an edit would change such a value, the old one is written down. What follows from a written
 * value, as an address from its subnet, goes on following it.
 */
public final class KeptValues {
	private static final List<PlacedKind<?, ?>> KINDS = Stream.of(Identities.KINDS, DerivedSizes.KINDS).flatMap(List::stream).toList();

	private final Cluster cluster;
	/** What follows from others, for each kind. */
	private final List<List<PlacedValue<?, ?>>> before = new ArrayList<>();
	private final Spaces spaces;
	private final EditedElements edited;
	private final RepeatedFacts repeated;
	private final BondLinks links;
	private final InterfaceUses interfaces;
	private final PeerAddresses peers;
	private final HiddenValues hidden;

	/** Remembers the values as they are. */
	public KeptValues(Cluster cluster) {
		this.cluster = Objects.requireNonNull(cluster);
		EffectiveCluster effective = Stacks.effective(cluster);
		KINDS.forEach(k -> before.add(k.byElement(effective).values().stream().filter(v -> v.state() == PlacedValue.State.DERIVED).toList()));
		spaces = new Spaces(effective);
		links = new BondLinks(effective);
		interfaces = new InterfaceUses(effective);
		peers = new PeerAddresses(effective);
		hidden = new HiddenValues(effective);
		repeated = new RepeatedFacts(cluster);
		edited = new EditedElements(cluster);
	}

	/** Writes down, after an edit of the model, what it changed without saying so; tells what cannot stay, since it follows from what was changed. */
	public List<AffectedSpace> restore() {
		repeated.follow();
		edited.finish();
		EffectiveCluster now = Stacks.effective(cluster);
		for (int i = 0; i < KINDS.size(); i++) {
			now = restore(KINDS.get(i), before.get(i), now);
		}
		links.numberNewMembers(now);
		interfaces.follow(now);
		peers.follow(now);
		hidden.giveWay(now);
		return spaces.affected(new Spaces(now), edited);
	}

	private EffectiveCluster restore(PlacedKind<?, ?> kind, List<PlacedValue<?, ?>> values, EffectiveCluster edited) {
		Map<EObject, PlacedValue<?, ?>> now = kind.byElement(edited);
		List<PlacedValue<?, ?>> kept = values.stream().filter(v -> isThere(v.element()) && isThere(v.value()) && now.containsKey(v.element()) && now.get(v.element()).isMeantAs(v))
				.filter(v -> !DerivedSizes.makesRoom(v, now.get(v.element()))).toList();
		EffectiveCluster effective = edited;
		// What is written is taken, which may move others of the kind on.
		for (List<PlacedValue<?, ?>> changed = changed(kept, now); !changed.isEmpty(); changed = changed(kept, now)) {
			(kind.inOrder() ? changed.subList(0, 1) : changed).forEach(c -> kind.write(c, now.get(c.element())));
			effective = Stacks.effective(cluster);
			now.clear();
			now.putAll(kind.byElement(effective));
		}
		return effective;
	}

	private static List<PlacedValue<?, ?>> changed(List<PlacedValue<?, ?>> kept, Map<EObject, PlacedValue<?, ?>> now) {
		return kept.stream().filter(k -> now.containsKey(k.element()) && !now.get(k.element()).isWritten() && !now.get(k.element()).value().equals(k.value())).toList();
	}

	/** Whether an element, or a value that names elements, is still of the design. */
	private boolean isThere(Object value) {
		return switch (value) {
			case EObject element -> EcoreUtil.isAncestor(cluster, element);
			case List<?> all -> !all.isEmpty() && all.stream().allMatch(this::isThere);
			default -> true;
		};
	}
}
