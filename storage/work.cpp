#include "storage/work.hpp"

#include "messages/basics/little_endian.hpp"
#include "messages/basics/mutant.hpp"
#include "messages/raft/membership.hpp"

namespace jindou::storage {

namespace {

constexpr std::uint8_t blob_version = 1;

} // namespace

std::string_view to_string(fault f) {
  switch (f) {
  case fault::none:
    return "none";
  case fault::full:
    return "full";
  case fault::io:
    return "io";
  case fault::sync:
    return "sync";
  case fault::corrupt:
    return "corrupt";
  case fault::readonly:
    return "readonly";
  case fault::locked:
    return "locked";
  case fault::newer_schema:
    return "newer_schema";
  case fault::foreign:
    return "foreign";
  case fault::not_found:
    return "not_found";
  case fault::no_memory:
    return "no_memory";
  case fault::threw:
    return "threw";
  case fault::gone:
    return "gone";
  case fault::membership:
    return "membership";
  }
  return "undefined";
}

raft::membership replica_start::members() const {
  auto res = cut.members;
  for (const auto& x : tail)
    if (x.entry.kind == record::kind::membership)
      if (auto found
          = raft::decode_membership(record::body_of(x.entry.bytes.span())))
        res = *std::move(found);
  return res;
}

raft::restored restored_of(const replica_start& x) {
  raft::restored res;
  res.group = x.row.group;
  res.self = x.row.replica_id;
  res.hs = x.row.hard_state;
  res.first_index = x.row.first_index;
  res.first_term = x.row.first_term;
  res.first_members = x.cut.members;
  JINDOU_MUTANT_POINT("members-from-row",
                      res.first_members = x.row.first_members);
  res.last_id = x.cut.last_id;
  res.marks = x.cut.marks;
  res.window = x.cut.window;
  res.applied = x.cut.applied;
  res.last = x.cut.applied;
  res.log_time = x.cut.log_time;
  res.terms = x.cut.terms;
  for (auto& t : x.tail) {
    res.last = t.entry.index;
    res.log_time = t.log_time;
    if (res.terms.empty() || res.terms.back().term != t.entry.term)
      res.terms.push_back({t.entry.index, t.entry.term});
  }
  return res;
}

byte_vector encode(const std::vector<raft::term_run>& x) {
  byte_vector res;
  append_le(res, blob_version);
  append_le(res, static_cast<std::uint32_t>(x.size()));
  for (auto& run : x) {
    append_le(res, run.first);
    append_le(res, run.term);
  }
  return res;
}

jindou::result<std::vector<raft::term_run>> decode_terms(byte_span bytes) {
  le_reader in{bytes};
  if (in.number<std::uint8_t>() != blob_version)
    return errc::corrupt;
  std::vector<raft::term_run> res;
  std::size_t n = in.number<std::uint32_t>();
  for (std::size_t i = 0; i < n && in.good(); ++i) {
    auto first = in.number<raft::log_index>();
    res.push_back({first, in.number<raft::term_t>()});
  }
  if (!in.done())
    return errc::corrupt;
  return res;
}

byte_vector encode(const proposal_marks& x) {
  byte_vector res;
  for (auto packed : x.last)
    append_le(res, packed);
  if (!res.empty())
    append_le(res, record::crc32c(res));
  return res;
}

jindou::result<proposal_marks> decode_marks(byte_span bytes) {
  proposal_marks res;
  le_reader in{bytes};
  node_id least = 0;
  while (in.left() >= sizeof(std::uint64_t)) {
    auto x = proposal_number::of(in.number<std::uint64_t>());
    if (x.node < least || x.count == 0)
      return errc::corrupt;
    least = x.node + 1;
    res.last.push_back(x.packed());
  }
  if (as_text(encode(res)) != as_text(bytes))
    return errc::corrupt;
  return res;
}

} // namespace jindou::storage
