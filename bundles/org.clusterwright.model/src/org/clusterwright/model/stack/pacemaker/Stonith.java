package org.clusterwright.model.stack.pacemaker;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.model.catalog.FenceAgent;
import org.clusterwright.model.catalog.FenceAgents;
import org.clusterwright.model.catalog.FenceWords;
import org.clusterwright.model.catalog.ValueType;

/** Fence agents under Pacemaker. */
public final class Stonith {
	private static final FenceWords WORDS = new FenceWords("ip", "username", "password", "plug",
			Map.of("ipaddr", "ip", "login", "username", "passwd", "password", "passwd_script", "password_script", "port", "plug", "secure", "ssh"));
	/** pacemaker-fenced(7) */
	private static final List<String> FENCER = List.of("pcmk_delay_base", "pcmk_delay_max", "pcmk_host_list", "pcmk_host_map", "pcmk_host_check", "pcmk_host_argument",
			"pcmk_action_limit", "pcmk_reboot_action", "pcmk_reboot_timeout", "pcmk_reboot_retries", "pcmk_off_action", "pcmk_off_timeout", "pcmk_off_retries",
			"pcmk_monitor_action", "pcmk_monitor_timeout", "pcmk_monitor_retries");

	private Stonith() {
	}

	static FenceAgents agents() {
		return new FenceAgents(Set.of("el6", "later"), WORDS,
				FENCER.stream().map(n -> new FenceAgent.Parameter(n, ValueType.TEXT, false, Optional.empty(), Optional.empty(), true)).toList());
	}
}
