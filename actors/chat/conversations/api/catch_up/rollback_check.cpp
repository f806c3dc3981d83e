#include "actors/chat/conversations/api/catch_up/rollback_check.hpp"

#include "messages/basics/try.hpp"

#include <random>
#include <utility>
#include <vector>

namespace jindou::actors::http {

namespace {

std::uint64_t random_process_number() {
  static const auto res = [] {
    std::random_device source;
    return std::uniform_int_distribution<std::uint64_t>{1}(source);
  }();
  return res;
}

/// What the store says about a cursor, and about the starts of one node.
struct log_evidence {
  group_terms terms;
  std::vector<named_value> marks;
};

/// It sends both queries before it waits.
waiting<result<log_evidence>> read_evidence(http_call& call, data_owner home,
                                            const sync_cursor& x,
                                            node_id node) {
  auto reading_terms = call.read_local(fetch_terms{x.furthest(), {}});
  auto reading_marks = call.read_local(
    fetch_named_values{start_mark::prefix_of(node), call.group_of(home), {}});
  auto terms = co_await std::move(reading_terms);
  auto marks = co_await std::move(reading_marks);
  CO_TRY(terms);
  CO_TRY(marks);
  co_return log_evidence{*std::move(terms), *std::move(marks)};
}

} // namespace

waiting<result<bool>> is_rolled_back(http_call& call, data_owner home,
                                     const sync_cursor& x) {
  if (x.terms.empty())
    co_return false;
  CO_TRY(found, co_await read_evidence(call, home, x, x.issuer.node));
  co_return x.has_other_terms(found.terms) || x.issuer.is_lost(found.marks);
}

waiting<result<void>> mark_cursor(http_call& call, data_owner home,
                                  sync_cursor& x) {
  const auto self = call.options.own_id;
  CO_TRY(found, co_await read_evidence(call, home, x, self));
  x.note_terms(std::move(found.terms));
  auto own = start_mark::newest(self, found.marks);
  if (own.process != random_process_number()) {
    own = {self, own.number + 1, random_process_number()};
    const std::vector<command::any> put{own.put()};
    const auto stored = co_await call.propose(home, put);
    call.renew_deadline();
    // A full disk must not stop reads. The cursor then keeps its earlier mark.
    if (!stored || stored->front().error != errc::none)
      co_return result<void>{};
  }
  x.issuer = own;
  co_return result<void>{};
}

} // namespace jindou::actors::http
