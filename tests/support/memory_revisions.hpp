#pragma once

#include "storage/state/state.hpp"

#include <map>
#include <tuple>

namespace jindou::storage {

/// The part of `memory_tables` that holds edited and deleted messages.
struct memory_revisions final : revision_tables {
  result<std::optional<revision_row>> find(chan_t chan_no,
                                           message_seq seq) override {
    auto i = rows.find({chan_no, seq});
    return i == rows.end() ? std::nullopt : std::optional{i->second};
  }

  result<std::vector<revision_key>> list(const revision_range& x) override {
    std::vector<revision_key> res;
    for (const auto& [at, row] : rows)
      if (auto key = key_of(at.first, row); x.contains(key))
        res.push_back(key);
    x.arrange(res);
    return res;
  }

  void put(chan_t chan_no, revision_row x) override {
    const std::pair key{chan_no, x.seq};
    rows[key] = std::move(x);
  }

  void drop(chan_t chan_no, message_seq seq) override {
    rows.erase({chan_no, seq});
    drop_requests(chan_no, seq);
  }

  result<std::optional<edit_request_row>>
  request(chan_t chan_no, message_seq seq, const std::string& id) override {
    auto i = requests.find({chan_no, seq, id});
    return i == requests.end() ? std::nullopt : std::optional{i->second};
  }

  void put(chan_t chan_no, const edit_request_row& x) override {
    requests[{chan_no, x.seq, x.request_id}] = x;
  }

  void drop_requests(chan_t chan_no, message_seq seq) override {
    requests.erase(requests.lower_bound({chan_no, seq, ""}),
                   requests.lower_bound({chan_no, seq + 1, ""}));
  }

  std::map<std::pair<chan_t, message_seq>, revision_row> rows;
  std::map<std::tuple<chan_t, message_seq, std::string>, edit_request_row>
    requests;
};

} // namespace jindou::storage
