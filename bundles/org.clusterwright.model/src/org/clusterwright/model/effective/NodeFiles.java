package org.clusterwright.model.effective;

import java.util.Optional;
import java.util.Set;

import org.clusterwright.model.design.Raw;
import org.eclipse.emf.ecore.EObject;

/** What a stack knows of the files on its nodes beyond what the formats write: where text of the design may go, what root runs of it, what must rest while a file is replaced. */
public interface NodeFiles {
	/** The paths that {@code raw} text in a block can have, in order; none where any will do. In a block whose text all goes to one file, DRBD's or a guest's, the path says nothing. */
	Set<String> rawPaths(EObject block);

	/** Whether a file of this path can be given whole in a design: a generated file that nothing else depends on, or a file of the author's own. */
	boolean canBeWhole(String path);

	/** Whether raw text for the cluster's configuration has a name in quotes: it may refer to what the design defines. */
	boolean isMentioned(String name);

	/** The first line of a text for a file that is a command to root, or may change what root runs. */
	Optional<String> rootCommand(Raw raw);

	/** What a node would run as root because of a parameter's value, if that is none of what the distribution and the design install for it. */
	Optional<String> rootCommand(EObject block, String parameter, String value);

	/** Whether the files of network devices have such a variable, and this value of it makes root run or write nothing else. */
	boolean isInterfaceVariable(String name, String value);

	/** What must not be running while a file is replaced, in the words of a bundle's MANIFEST, whose install.sh asks the machine; absent where nothing matters. */
	Optional<String> guard(String path);
}
