package org.clusterwright.remote.ui.cluster;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.remote.ui.practice.Practice;
import org.clusterwright.status.live.ClusterLogin;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.Place;
import org.clusterwright.ui.design.OpenDesign;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.resources.ResourcesPlugin;
import org.eclipse.core.runtime.IPath;
import org.eclipse.core.runtime.ListenerList;
import org.eclipse.swt.widgets.Display;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.IWorkbenchWindow;

/**
 * The running clusters of the workbench: for each design one at the site and one to practise on, of which the user has chosen one. They stay when the editor of their design closes. For the UI thread.
 */
public final class LiveClusters {
	private record Key(String design, Place place) {
	}

	private static final Map<Key, LiveCluster> ALL = new HashMap<>();
	private static final ListenerList<Runnable> LISTENERS = new ListenerList<>();

	private LiveClusters() {
	}

	/** All that were asked for since the start, connected or not. */
	public static List<LiveCluster> all() {
		return List.copyOf(ALL.values());
	}

	/**
	 * Tells a view which cluster it is about, now and whenever that is another one: that of the window's design, at the place that the user has chosen.
	 *
	 * @return ends it
	 */
	public static Runnable follow(IWorkbenchPage page, Consumer<Optional<LiveCluster>> view) {
		return follow(page, view, snapshot -> {
		});
	}

	/** Also passes on the state of the cluster's design, now and after each change. */
	public static Runnable follow(IWorkbenchPage page, Consumer<Optional<LiveCluster>> view, Consumer<ClusterSnapshot> design) {
		return new FollowedCluster(page, view, design)::end;
	}

	/** The cluster of a design at the place that the user has chosen; absent for a design that has no file yet. */
	public static Optional<LiveCluster> of(OpenDesign design) {
		Optional<LiveCluster> cluster = design.file().map(f -> at(f, ClusterSettings.of(f).place()));
		cluster.ifPresent(c -> design.session().flatMap(ClusterSession::lastReadable).flatMap(s -> s.effective()).map(DesignNode::of).ifPresent(c::follow));
		return cluster;
	}

	/** The cluster of the same design at a place. */
	public static LiveCluster at(LiveCluster cluster, Place place) {
		return at(design(cluster), place);
	}

	/** Turns the views of a cluster's design to that cluster's place. */
	public static void show(IWorkbenchWindow window, LiveCluster cluster) {
		IFile file = design(cluster);
		choose(file, ClusterSettings.of(file).at(cluster.place()));
		ClusterCommand.markPlace(window);
	}

	private static LiveCluster at(IFile file, Place place) {
		Key key = new Key(file.getFullPath().toPortableString(), place);
		if (!ALL.containsKey(key)) {
			LiveCluster cluster = new LiveCluster(file.getName(), login(file, ClusterSettings.of(file), place), new UserQuestions(place));
			ALL.put(key, cluster);
			practice(cluster).ifPresent(practice -> {
				PracticeLink link = new PracticeLink(practice, cluster, () -> choose(file, ClusterSettings.of(file)));
				practice.addListener(link::update);
				// Whoever asked for the cluster is not ready to be told about it yet.
				Display.getCurrent().asyncExec(link::update);
			});
		}
		return ALL.get(key);
	}

	/** The design's own practice cluster goes before a test cluster that the user has named. */
	private static ClusterLogin login(IFile design, ClusterSettings settings, Place place) {
		Optional<Path> own = place == Place.PRACTICE ? PracticeLink.config(Practice.of(design)) : Optional.empty();
		return own.map(settings::practisingWith).orElse(settings).login(place);
	}

	/** The practice cluster, running or not, behind a cluster's nodes; absent at the site. */
	public static Optional<Practice> practice(LiveCluster cluster) {
		return cluster.place() == Place.PRACTICE ? Optional.of(Practice.of(design(cluster))) : Optional.empty();
	}

	/** What happens on a practice cluster must not be taken for news of the design that the window shows. */
	public static boolean isPracticeOfOther(LiveCluster cluster, Optional<LiveCluster> shown) {
		return cluster.place() == Place.PRACTICE && shown.filter(own -> !design(own).equals(design(cluster))).isPresent();
	}

	/** The design of a cluster. */
	public static IFile design(LiveCluster cluster) {
		String path = ALL.entrySet().stream().filter(e -> e.getValue() == cluster).findFirst().orElseThrow().getKey().design();
		return ResourcesPlugin.getWorkspace().getRoot().getFile(IPath.fromPortableString(path));
	}

	/** What the user has chosen for the cluster of a design. Connections that are up stay. */
	static void choose(IFile design, ClusterSettings settings) {
		settings.save(design);
		for (Place place : Place.values()) {
			Optional.ofNullable(ALL.get(new Key(design.getFullPath().toPortableString(), place))).ifPresent(c -> c.use(login(design, settings, place)));
		}
		LISTENERS.forEach(Runnable::run);
	}

	/** Told when the user has chosen something about any cluster, as its place. */
	public static void addListener(Runnable chosen) {
		LISTENERS.add(chosen);
	}

	public static void removeListener(Runnable chosen) {
		LISTENERS.remove(chosen);
	}
}
