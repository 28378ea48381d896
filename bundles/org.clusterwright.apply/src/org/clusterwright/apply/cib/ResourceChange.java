package org.clusterwright.apply.cib;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import org.clusterwright.model.text.WordList;

/**
 * What Pacemaker does to one resource.
 *
 * @param resource the primitive's ID, or for {@link Kind#FENCE} the node's name
 * @param service  the name of the design's service or guest; the ID of the clone or group if it is in none
 * @param from     the nodes where it stops
 * @param to       the nodes where it starts
 * @param promoted the nodes where it is promoted, whatever else happens to it
 */
public record ResourceChange(Kind kind, String resource, String service, boolean isFenceDevice, List<String> from,
		List<String> to, List<String> promoted) {

	public enum Kind {
		STOP, RESTART, MOVE, DEMOTE, MIGRATE, RELOAD, START, PROMOTE, FENCE;

		public String word() {
			return name().toLowerCase(Locale.ROOT);
		}
	}

	public ResourceChange {
		from = List.copyOf(from);
		to = List.copyOf(to);
		promoted = List.copyOf(promoted);
	}

	public ResourceChange(Kind kind, String resource, String service, boolean isFenceDevice, List<String> from,
			List<String> to) {
		this(kind, resource, service, isFenceDevice, from, to, kind == Kind.PROMOTE ? to : List.of());
	}

	/** Whether clients notice. A live migration is no interruption, and a fence device works while it is stopped. */
	public boolean interrupts() {
		return !isFenceDevice && (kind == Kind.STOP || kind == Kind.RESTART || kind == Kind.MOVE
				|| kind == Kind.DEMOTE);
	}

	public String text() {
		if (kind == Kind.FENCE || from.isEmpty() && to.isEmpty()) {
			return kind.word() + " " + resource;
		}
		String places = from.isEmpty() || to.isEmpty() || from.equals(to)
				? "on " + WordList.of(from.isEmpty() ? to : from)
				: "from " + WordList.of(from) + " to " + WordList.of(to);
		return kind.word() + " " + resource + " " + places
				+ (kind == Kind.PROMOTE || promoted.isEmpty() ? "" : " and promote it on " + WordList.of(promoted));
	}

	public static List<String> interruptedServices(Collection<ResourceChange> changes) {
		return changes.stream().filter(ResourceChange::interrupts).map(ResourceChange::service).distinct().toList();
	}
}
