package org.clusterwright.formats.guests;

import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.Origin;

/** How a provision script asks the cluster whether its guest is running. */
public enum RunningGuestCheck {
	CLUSTAT {
		@Override
		void refuseIfRunning(TracedWriter out, EffectiveGuest guest, Origin fixed) {
			String name = guest.name().value();
			out.line(fixed, "services=$(clustat -x) || die \"clustat does not say whether the guest runs on another node; nothing was changed\"");
			out.put(fixed, "case $(say \"$services\" | grep ").put(guest.name().origin(), ShellWords.quote("name=\"vm:" + name + "\"")).line(fixed, " || true) in")
					.line(fixed, "'' | *'state_str=\"disabled\"'* | *'state_str=\"stopped\"'* | *'state_str=\"failed\"'*) ;;")
					.put(fixed, "*) die \"rgmanager is running the guest; nothing was changed. To reinstall it, first run: clusvcadm -d vm:").put(guest.name().origin(), name).line(fixed, "\" ;;").line(fixed, "esac");
		}
	},
	CIBADMIN {
		/** The resource is found by its definition, whatever its id. */
		@Override
		void refuseIfRunning(TracedWriter out, EffectiveGuest guest, Origin fixed) {
			String query = "//primitive[instance_attributes/nvpair[@name=\"config\" and contains(@value, \"/" + guest.name().value() + ".xml\")]]";
			out.put(fixed, "status=0\nfound=$(cibadmin --query --no-children --xpath ").put(guest.name().origin(), ShellWords.quote(query)).put(fixed, """
					 2>/dev/null) || status=$?
					unknown="Pacemaker does not say whether the guest runs on another node; nothing was changed"
					# It says "no such object" with 105, and before 2.0 with 6.
					case $status in 0 | 6 | 105) ;; *) die "$unknown" ;; esac
					for id in $(say "$found" | sed -n 's/.* id="\\([^"]*\\)".*/\\1/p'); do
						place=$(crm_resource --resource "$id" --locate 2>&1) || die "$unknown"
						! say "$place" | grep -q 'is running on' ||
							die "Pacemaker is running the guest; nothing was changed. To reinstall it, first run: pcs resource disable $id"
					done
					""");
		}
	};

	abstract void refuseIfRunning(TracedWriter out, EffectiveGuest guest, Origin fixed);
}
