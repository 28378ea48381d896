package org.clusterwright.apply.review;

import java.io.IOException;
import java.util.List;

import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.NodeSecrets;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.text.DataLines;

/** Finds the passwords that the design's files have had before. A log that is given away may still quote them. */
public final class FormerPasswords {
	private FormerPasswords() {
	}

	/** Tells the mask of these shells. */
	public static void learn(Shells shells, Design design, ClusterState state) throws IOException {
		String functions = DataLines.text(ChangedPasswords.class, "old-versions.sh");
		for (SurveyedNode node : state.nodes()) {
			for (NativeFile file : design.files(node.name())) {
				if (!file.secrets().isEmpty() || file.isWithheld()) {
					String path = file.pathOnNode();
					String versions = shells.query(node.name(),
							functions + "old_versions " + Scripts.words(List.of(design.name(), path))).output();
					new NodeSecrets(shells.mask()).learn(path, versions, file.content().text());
				}
			}
		}
	}
}
