#pragma once

#include "actors/http/api/node_calls.hpp"
#include "actors/http/api/proposal_list.hpp"
#include "messages/log/look_up.hpp"

#include <string>
#include <vector>

/// Questions and proposals that pass the queues of users and channels by. What
/// `node_calls.hpp` says of deadlines holds here, too.
namespace jindou::actors::http {

waiting<result<std::vector<std::vector<stream_state>>>>
ask_store(http_call& call, fetch_streams x);
waiting<result<std::vector<seq_span>>> ask_store(http_call& call,
                                                 fetch_id_spans x);
waiting<result<number_candidates>> ask_store(http_call& call,
                                             fetch_candidates x);
waiting<result<message_seq>> ask_store(http_call& call, fetch_read_to x);
waiting<result<retention_view>> ask_store(http_call& call, fetch_retention x);

/// Proposes wave by wave, each with the time of a request.
/// Errors: of the first command that has one; later waves are left undone.
waiting<result<std::vector<command::applied>>> propose_all(http_call& call,
                                                           proposal_list all);

/// Leaves a value for a later call, whichever node that one reaches.
waiting<result<void>> keep_note(http_call& call, std::string name,
                                std::string value);

/// Reads it; empty: there is none.
waiting<result<std::string>> read_note(http_call& call, std::string name);

} // namespace jindou::actors::http
