#include "cluster/member/member_status.hpp"
#include "cluster/member/snapshots/chunk_codec.hpp"
#include "messages/peers/member_list.hpp"
#include "tests/fuzz/target.hpp"

#include <memory>
#include <set>
#include <string_view>
#include <utility>

// Fuzzes the records of member changes and snapshots: member lists, statuses,
// chunk requests and chunk responses. What a decoder accepts must be within the
// limits on which the Raft host relies, and must survive another encoding.

namespace jindou::fuzz {

namespace {

void check_member_list(const member_list& x) {
  require(x.version > 0 && !x.all.empty());
  std::set<node_id> nodes;
  auto last_place = -1;
  for (const auto& m : x.all) {
    require(m.node() != 0 && nodes.insert(m.node()).second);
    require(m.place > last_place && m.place < cluster_members_max);
    require(!to_string(m.state).empty());
    last_place = m.place;
  }
  auto again = decode_member_list(encode(x));
  require(again && *again == x);
}

// These texts are shown in a terminal.
void check_shown_text(std::string_view text) {
  for (auto c : text)
    require(static_cast<unsigned char>(c) >= ' ');
}

/// Checks the texts of `x`, and returns the profile without them.
member_profile_ptr without_shown_texts(member_profile x) {
  check_shown_text(std::exchange(x.restart_problem, {}));
  check_shown_text(std::exchange(x.link_problem, {}));
  for (auto& option : x.options) {
    check_shown_text(std::exchange(option.name, {}));
    check_shown_text(std::exchange(option.shown, {}));
  }
  return std::make_shared<const member_profile>(std::move(x));
}

void check_member_status(const cluster::member_status& x) {
  if (x.list)
    check_member_list(*x.list);
  // Escaping can make a text longer than its limit, so leave the texts out of
  // the comparison.
  auto plain = x;
  check_shown_text(std::exchange(plain.copy.blocked, {}));
  if (x.profile)
    plain.profile = without_shown_texts(*x.profile);
  auto again = cluster::decode_status(encode(plain));
  require(again && encode(*again) == encode(plain));
}

void run_member_record(byte_span input) {
  auto [which, rest] = choose(input, 4);
  const byte_vector bytes{rest.begin(), rest.end()};
  if (which == 0) {
    if (auto x = decode_member_list(rest))
      check_member_list(*x);
  } else if (which == 1) {
    if (auto x = cluster::decode_status(rest))
      check_member_status(*x);
  } else if (which == 2) {
    if (auto x = cluster::decode_chunk_request(rest))
      require(x->bytes <= cluster::chunk_bytes_max && encode(*x) == bytes);
  } else if (auto x = cluster::decode_chunk_response(
               shared_bytes{byte_vector{bytes}})) {
    require(x->chunk.term <= x->term && encode(*x) == bytes);
    require(!to_string(x->error).empty());
  }
}

inputs member_record_seeds() {
  auto list = std::make_shared<const member_list>(member_list{
    7,
    "first",
    {{{1, "10.0.0.1", 5400}, 0, member_state::active, "first"},
     {{2, "two", 5400}, 1, member_state::joining, "second", 9, true, true},
     {{1023, "::1", 1}, 6, member_state::lost}}});
  const cluster::member_status status{
    list, true, 3, {2, 1'000, 50, "the disk is full"}, {{1, 2, true}, {3}}};
  auto with_profile = status;
  with_profile.profile = std::make_shared<const member_profile>(member_profile{
    {{"search.on", "true", 7}}, 3, 1, "the certificate expired"});
  const cluster::chunk_request request{1, 2, 3, 4'096};
  const cluster::chunk_response chunk{
    request, errc::none, 5, {90, 4, 7, 100, shared_bytes{bytes_of("rows")}}};
  return {chosen(0, encode(*list)),
          chosen(1, encode(status)),
          chosen(1, encode(with_profile)),
          chosen(1, encode(cluster::member_status{})),
          chosen(2, encode(request)),
          chosen(3, encode(chunk)),
          chosen(3, encode(cluster::chunk_response{request, errc::corrupt}))};
}

} // namespace

const target member_records{"member_records", run_member_record,
                            member_record_seeds};

} // namespace jindou::fuzz
