#pragma once

#include "actors/http/api/node_calls.hpp"
#include "actors/node_api/proposal_list.hpp"
#include "messages/log/look_up.hpp"

#include <string>
#include <vector>

/// Queries and proposals that go directly to the store, bypassing the queues of
/// the user and channel actors. As in `node_calls.hpp`, each returns
/// `errc::unknown` if the deadline of the request passes.
namespace jindou::actors::http {

waiting<result<std::vector<std::vector<stream_state>>>>
ask_store(http_call& call, fetch_streams x);
waiting<result<std::vector<stream_origin>>> ask_store(http_call& call,
                                                      fetch_stream_origins x);
waiting<result<stream_owner>> ask_store(http_call& call, fetch_stream_owner x);
waiting<result<std::vector<seq_span>>> ask_store(http_call& call,
                                                 fetch_id_spans x);
waiting<result<number_candidates>> ask_store(http_call& call,
                                             fetch_candidates x);
waiting<result<message_seq>> ask_store(http_call& call, fetch_read_to x);
waiting<result<retention_view>> ask_store(http_call& call, fetch_retention x);
waiting<result<revision_page>> ask_store(http_call& call, fetch_revisions x);
waiting<result<std::vector<bool>>> ask_store(http_call& call, fetch_readable x);
waiting<result<std::vector<errc>>> ask_store(http_call& call, fetch_access x);

/// Reads all values of the control group, after a barrier in that group.
waiting<result<control_values>> read_control(http_call& call);

/// Submits the Raft proposals in `all` in limited batches (waves), one batch at
/// a time. Each batch gets the full request timeout.
/// Errors: the error of the first failed command. Later batches are not
/// submitted.
waiting<result<std::vector<command::applied>>> propose_all(http_call& call,
                                                           proposal_list all);

/// Stores a named value in the log, so that a later request can read it on any
/// node.
waiting<result<void>> keep_note(http_call& call, std::string name,
                                std::string value);

/// Returns the value that `keep_note` stored under `name`, or "" if there is
/// none.
waiting<result<std::string>> read_note(http_call& call, std::string name);

} // namespace jindou::actors::http
