#include "storage/state/reads/unread_reads.hpp"

#include "storage/state/formats/line_runs.hpp"
#include "storage/state/formats/own_messages.hpp"
#include "storage/state/reads/readable_seqs.hpp"

#include <algorithm>

namespace jindou::storage {

result<bool> has_unread(state& of, channel& in, const std::string& uid,
                        message_seq read_to, message_seq newest) {
  if (newest <= read_to)
    return false;
  const auto own = own_messages_of(of, in, uid, read_to);
  if (!own)
    return own.error();
  if (newest <= own->answered_to)
    return false;
  const auto last = line_runs{of, in.row}.skip_back(newest);
  if (!last || (*last == newest && own->kept.empty()))
    return last ? result<bool>{true} : last.error();
  const auto count = readable_seqs{of, in, nullptr}.count_unread(
    std::max<message_seq>({read_to, own->answered_to, in.row.hidden_to}),
    newest, *own);
  return count ? result<bool>{*count > 0} : count.error();
}

} // namespace jindou::storage
