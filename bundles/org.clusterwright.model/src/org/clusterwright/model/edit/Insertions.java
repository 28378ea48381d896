package org.clusterwright.model.edit;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.ConstraintStatement;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DualPrimary;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.FenceMethod;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.design.HardwareRaid;
import org.clusterwright.model.design.Host;
import org.clusterwright.model.design.IscsiTarget;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.NodeAddress;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.RaidArray;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.design.Unfence;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.design.VolumeGroup;
import org.eclipse.emf.ecore.EObject;

/** Where a new statement comes to stand: where an author would look for it. */
public final class Insertions {
	/** What a block says first, from parameters to raw text. A kind that is not listed, of which a block has one or two others at most, comes last but for raw text. */
	private static final List<Class<? extends Statement>> ORDER = List.of(Setting.class, DualPrimary.class, Option.class, Section.class, Network.class, Bonds.class, Switch.class, Pdu.class, Host.class, FenceDevice.class,
			Bmc.class, Psu.class, Nic.class, NodeAddress.class, FenceMethod.class, Unfence.class, Node.class, HardwareRaid.class, IscsiTarget.class, Disk.class, RaidArray.class, Drbd.class, VolumeGroup.class, GuestDisk.class, Guest.class,
			FailoverDomain.class, ResourceDefinition.class, Service.class, VmService.class, ResourceStatement.class, ConstraintStatement.class, CibClause.class);

	private Insertions() {
	}

	/** Puts a statement behind the last of its kind, else behind what belongs before it. */
	public static <T extends Statement> T put(Block block, T statement) {
		return put(block, Optional.empty(), statement);
	}

	/** As {@link #put(Block, Statement)}, but behind another of its kind that is selected in the block. */
	public static <T extends Statement> T put(Block block, Optional<? extends EObject> beside, T statement) {
		List<Statement> all = block.getStatements();
		int selected = beside.filter(b -> b.eClass() == statement.eClass()).map(all::indexOf).orElse(-1);
		all.add(selected >= 0 ? selected + 1 : place(all, statement), statement);
		return statement;
	}

	private static int place(List<Statement> all, Statement statement) {
		if (!all.isEmpty() && rank(all.getLast()) == rank(statement)) {
			return all.size();
		}
		int last = 0;
		int nearest = -1;
		for (int i = 0; i < all.size(); i++) {
			int rank = rank(all.get(i));
			if (rank <= rank(statement) && rank >= nearest) {
				nearest = rank;
				last = i + 1;
			}
		}
		return last;
	}

	private static int rank(Statement statement) {
		// A guest's images are disks: added before the others, they would replace the boot disk.
		if (statement instanceof Setting setting && "image".equals(setting.getKey())) {
			return ORDER.indexOf(GuestDisk.class);
		}
		int rank = 0;
		while (rank < ORDER.size() && !ORDER.get(rank).isInstance(statement)) {
			rank++;
		}
		return statement instanceof Raw ? ORDER.size() + 1 : rank;
	}
}
