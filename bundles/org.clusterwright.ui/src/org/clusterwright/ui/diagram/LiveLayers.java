package org.clusterwright.ui.diagram;

import java.util.Optional;
import org.eclipse.core.runtime.ListenerList;

/** The workbench's {@link LiveLayer}, and the diagrams that wait for it. For the UI thread. */
public final class LiveLayers {
	private static final ListenerList<Runnable> PICTURES = new ListenerList<>();
	private static LiveLayer present;

	private LiveLayers() {
	}

	/** All diagrams have this layer from now on, also those that are open. */
	public static void use(LiveLayer layer) {
		present = layer;
		PICTURES.forEach(Runnable::run);
	}

	static Optional<LiveLayer> present() {
		return Optional.ofNullable(present);
	}

	static void addListener(Runnable picture) {
		PICTURES.add(picture);
	}

	static void removeListener(Runnable picture) {
		PICTURES.remove(picture);
	}
}
