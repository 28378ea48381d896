package org.clusterwright.apply.act;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.util.List;

import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.state.PendingRestart;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.text.DataLines;

/** Reloads a server on each node where it still has its old files, and only a reload is needed. */
public record ServerReload(List<String> nodes, CibResource resource, ReloadableServer server) implements Action {
	private static final String FUNCTIONS = "state=" + Scripts.STATE + "\n" + PendingRestart.FUNCTIONS
			+ DataLines.text(ServerReload.class, "reload.sh");

	/**
	 * Notes that a resource has the old version of a file, on those of the nodes where it runs. It must come after the
	 * file is installed, and while the old version is still kept.
	 */
	public static Action note(List<String> nodes, CibResource resource, String path, boolean isReloadable) {
		AgentNeeds needs = resource.needs();
		String command;
		if (needs.type().equals("VirtualDomain")) {
			command = "note_guest " + Scripts.words(List.of(resource.id(), path));
		} else {
			String unit = resource.agent().startsWith("systemd:") ? needs.type() : "";
			command = "note_file " + Scripts.words(List.of(resource.id(), unit,
					String.join(",", AgentNeeds.facts(resource.agent(), "process")),
					isReloadable ? "reload" : "restart", path));
		}
		return new ShellActions.Quiet(Risk.NONE, nodes, script(command));
	}

	private static String script(String command) {
		// The functions look at each status themselves.
		return "(set +e\n" + FUNCTIONS + command + "\n)\n";
	}

	@Override
	public Risk risk() {
		return Risk.SERVICES;
	}

	@Override
	public Effect effect() {
		return Effect.RELOAD;
	}

	@Override
	public void perform(Site site) throws IOException {
		for (String node : nodes) {
			site.run(node, script("reload_server " + quote(resource.id()) + " " + server.signal() + " " + server.test()
					+ resource.parameter("configfile").map(file -> " " + quote(file)).orElse("")));
		}
	}

	@Override
	public void describe(DocumentBuilder out) {
		// A procedure has no records to go by, so it says that the server keeps its old files.
	}
}
