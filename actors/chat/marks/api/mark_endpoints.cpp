#include "actors/chat/groups/api/social_actions.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/marks/api/mark_requests.hpp"
#include "actors/chat/marks/service/mark_steps.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/services/notices/notice_message.hpp"
#include "messages/basics/try.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/policy/read_rule.hpp"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

// Read and delivery marks. Clients send more of them than messages, so a call
// makes one query and shares its log entries with other calls.

namespace jindou::actors::http {

namespace {

/// A client marks messages that it has received, so this node usually has them
/// and needs no read barrier.
waiting<result<std::vector<mark_facts>>>
read_mark_facts(http_call& call, const marks_request& request) {
  fetch_mark_facts query{{}, call.options.config->receipts.members_max, {}};
  ask_for_facts(request.uid, request.marks, query);
  if (call.in_cluster()) {
    auto local = co_await read_local_facts(call, query);
    if (decides_marks(request.marks, local))
      co_return local;
  }
  co_return co_await call.read(std::move(query));
}

waiting<result<void>> store_marks(http_call& call, marks_by_group all) {
  if (!call.shared.marks)
    call.shared.marks
      = std::make_shared<mark_queue>(call, call.request.gate, pace_of_calls);
  return call.shared.marks->store(call, std::move(all));
}

std::string named_channel_json(const channel_key& x) {
  return json_object{}
    .text("channel_id", x.id)
    .number("channel_type", x.type)
    .end();
}

json_response put_marks(http_call& call, marks_request request) {
  std::vector<channel_key> rejected;
  std::erase_if(request.marks, [&rejected](const asked_mark& x) {
    if (x.channel.id.empty())
      rejected.push_back(x.named);
    return x.channel.id.empty();
  });
  CO_TRY(facts, co_await read_mark_facts(call, request));
  for (std::size_t i = 0; i < facts.size(); ++i)
    if (!facts[i].readable)
      rejected.push_back(request.marks[i].named);
  if (!request.is_list && !rejected.empty())
    co_return not_accessible();
  if (auto all = changes_of_marks(call, request.uid, request.marks, facts,
                                  *call.options.counters);
      !all.empty()) {
    if (auto done = co_await store_marks(call, std::move(all)); !done) {
      call.options.counters->add(counter::mark_calls_failed);
      co_return done.error();
    }
  }
  co_return json_object{}
    .number("status", 200)
    .array("rejected", rejected, named_channel_json)
    .end();
}

/// The receipts name all members. So a channel with hidden members gets the
/// response of one that is too large for receipts.
waiting<result<receipt_list>> read_receipts(http_call& call,
                                            fetch_receipts query) {
  if (!call.options.config->client_api.member_lists_on
      && !has_two_ends(query.channel)) {
    CO_TRY(facts, co_await read_member_facts(call, query.channel, {}));
    if (hides_members(call, facts))
      co_return receipt_list{{}, facts.member_count, true};
  }
  co_return co_await call.read(std::move(query));
}

json_response list_receipts(http_call& call, channel_key channel) {
  result<receipt_list> found = receipt_list{};
  if (!is_foreign_chat(channel)) {
    const auto& config = *call.options.config;
    fetch_receipts query{std::move(channel),
                         config.receipts.members_max,
                         {},
                         is_since_join(config)};
    found = co_await read_receipts(call, std::move(query));
  }
  CO_TRY(found);
  co_return json_object{}
    .array("receipts", found->receipts, receipt_json)
    .number("member_count", found->member_count)
    .number("too_large", found->too_large ? 1 : 0)
    .end();
}

} // namespace

std::span<const route> mark_routes() {
  static constexpr user_field mark_fields[]{{"channel_id"},
                                            {"channel_type"},
                                            {"read_seq"},
                                            {"delivered_seq"},
                                            {"channels", 100}};
  static constexpr route rows[]{
    route::write("/message/readed", steps<parse_marks, put_marks>)
      .coded()
      .for_users(policy::action::own_data, mark_fields)
      .failures(social_failure),
    route::read("/channel/receipts", steps<parse_receipts, list_receipts>)
      .coded()
      .with_reader()
      .for_users(policy::action::read, channel_fields)
      .failures(social_failure),
  };
  return rows;
}

} // namespace jindou::actors::http
