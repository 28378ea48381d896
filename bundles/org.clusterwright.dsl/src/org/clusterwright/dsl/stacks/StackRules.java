package org.clusterwright.dsl.stacks;

import org.clusterwright.dsl.validation.ClusterDslValidator;
import org.clusterwright.dsl.validation.pacemaker.AgentChecks;
import org.clusterwright.dsl.validation.pacemaker.AgentFactChecks;
import org.clusterwright.dsl.validation.pacemaker.AgentNeedChecks;
import org.clusterwright.dsl.validation.pacemaker.CibChecks;
import org.clusterwright.dsl.validation.pacemaker.CibLimitChecks;
import org.clusterwright.dsl.validation.pacemaker.CibNameChecks;
import org.clusterwright.dsl.validation.pacemaker.CloneChecks;
import org.clusterwright.dsl.validation.pacemaker.CloudChecks;
import org.clusterwright.dsl.validation.pacemaker.ConfigureChecks;
import org.clusterwright.dsl.validation.pacemaker.ConstraintChecks;
import org.clusterwright.dsl.validation.pacemaker.CorosyncChecks;
import org.clusterwright.dsl.validation.pacemaker.CorosyncNodeChecks;
import org.clusterwright.dsl.validation.pacemaker.CorosyncResultChecks;
import org.clusterwright.dsl.validation.pacemaker.DebianChecks;
import org.clusterwright.dsl.validation.pacemaker.DeviceFileChecks;
import org.clusterwright.dsl.validation.pacemaker.DistributionChecks;
import org.clusterwright.dsl.validation.pacemaker.DrbdRaceChecks;
import org.clusterwright.dsl.validation.pacemaker.DrbdVersionChecks;
import org.clusterwright.dsl.validation.pacemaker.ExternalNetworkChecks;
import org.clusterwright.dsl.validation.pacemaker.GuestImageChecks;
import org.clusterwright.dsl.validation.pacemaker.GuestSystemChecks;
import org.clusterwright.dsl.validation.pacemaker.HiddenParameterChecks;
import org.clusterwright.dsl.validation.pacemaker.IscsiChecks;
import org.clusterwright.dsl.validation.pacemaker.ListenerChecks;
import org.clusterwright.dsl.validation.pacemaker.LockManagerChecks;
import org.clusterwright.dsl.validation.pacemaker.LostWriteChecks;
import org.clusterwright.dsl.validation.pacemaker.NamedDeviceChecks;
import org.clusterwright.dsl.validation.pacemaker.NamedInterfaceChecks;
import org.clusterwright.dsl.validation.pacemaker.NetplanChecks;
import org.clusterwright.dsl.validation.pacemaker.OperationChecks;
import org.clusterwright.dsl.validation.pacemaker.OtherStarterChecks;
import org.clusterwright.dsl.validation.pacemaker.OverrideSafetyChecks;
import org.clusterwright.dsl.validation.pacemaker.ParameterKindChecks;
import org.clusterwright.dsl.validation.pacemaker.PathChecks;
import org.clusterwright.dsl.validation.pacemaker.RawDeviceChecks;
import org.clusterwright.dsl.validation.pacemaker.RepositoryChecks;
import org.clusterwright.dsl.validation.pacemaker.ResourceSafetyChecks;
import org.clusterwright.dsl.validation.pacemaker.RetiredChecks;
import org.clusterwright.dsl.validation.pacemaker.RuleChecks;
import org.clusterwright.dsl.validation.pacemaker.SanChecks;
import org.clusterwright.dsl.validation.pacemaker.SbdChecks;
import org.clusterwright.dsl.validation.pacemaker.StonithChecks;
import org.clusterwright.dsl.validation.pacemaker.StorageToolChecks;
import org.clusterwright.dsl.validation.pacemaker.TimeoutChecks;
import org.clusterwright.dsl.validation.pacemaker.TotemValueChecks;
import org.clusterwright.dsl.validation.pacemaker.VersionChecks;
import org.clusterwright.dsl.validation.rhcs3.BootChecks;
import org.clusterwright.dsl.validation.rhcs3.ClusterConfChecks;
import org.clusterwright.dsl.validation.rhcs3.CmanNodeChecks;
import org.clusterwright.dsl.validation.rhcs3.DrbdHandlerChecks;
import org.clusterwright.dsl.validation.rhcs3.FencedChecks;
import org.clusterwright.dsl.validation.rhcs3.NetworkScriptChecks;
import org.clusterwright.dsl.validation.rhcs3.QuorumDiskChecks;
import org.clusterwright.dsl.validation.rhcs3.RgmanagerChecks;
import org.clusterwright.dsl.validation.rhcs3.StorageStartChecks;
import org.clusterwright.dsl.validation.rhcs3.TotemChecks;
import org.clusterwright.dsl.validation.rhcs3.VirtInstallChecks;
import org.eclipse.xtext.validation.ComposedChecks;

/** The rules of the language, and the stacks' own. */
@ComposedChecks(validators = {
		// the cluster
		ClusterConfChecks.class, TotemChecks.class, FencedChecks.class, QuorumDiskChecks.class, RgmanagerChecks.class, StorageStartChecks.class,
		CmanNodeChecks.class, DistributionChecks.class, SbdChecks.class,
		ExternalNetworkChecks.class,
		RetiredChecks.class, CorosyncChecks.class, CibChecks.class, ConfigureChecks.class, OverrideSafetyChecks.class,
		HiddenParameterChecks.class, ResourceSafetyChecks.class,

		// the finished CIB and corosync.conf
		ConstraintChecks.class, CloneChecks.class, AgentChecks.class, AgentNeedChecks.class, AgentFactChecks.class,
		ParameterKindChecks.class, PathChecks.class, ListenerChecks.class, OtherStarterChecks.class,
		NamedDeviceChecks.class, NamedInterfaceChecks.class, LostWriteChecks.class,
		CibLimitChecks.class, CibNameChecks.class, OperationChecks.class, StonithChecks.class,
		CorosyncResultChecks.class, CorosyncNodeChecks.class, VersionChecks.class,
		TotemValueChecks.class, CloudChecks.class, TimeoutChecks.class, RuleChecks.class,

		// the system
		BootChecks.class, NetworkScriptChecks.class, DeviceFileChecks.class, NetplanChecks.class, DebianChecks.class,
		RepositoryChecks.class,

		// storage and guests
		DrbdHandlerChecks.class, VirtInstallChecks.class, DrbdVersionChecks.class, StorageToolChecks.class,
		GuestSystemChecks.class,
		DrbdRaceChecks.class, LockManagerChecks.class, RawDeviceChecks.class,
		IscsiChecks.class, SanChecks.class, GuestImageChecks.class })
public class StackRules extends ClusterDslValidator {
}
