#pragma once

#include "messages/chat/files/file_keys.hpp"
#include "messages/log/entries/record.hpp"
#include "storage/backup/offsite/offsite_source.hpp"
#include "storage/backup/offsite/stores/local_files.hpp"
#include "storage/backup/offsite/upload/chain_keeper.hpp"
#include "storage/backup/offsite/upload/chain_start.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace jindou::storage::offsite {

/// The objects and the clock that the machines of a test share.
struct fake_site {
  std::map<std::string, std::string> objects;
  std::uint64_t now_ms = 20'000 * day_ms;
  std::size_t requests = 0, uploads = 0;
  age_key key = *new_age_key();
  /// It can change an upload. If it returns false, the stored upload times out.
  std::function<bool(const std::string&, std::string&)> on_put;

  archive open() {
    return {std::make_unique<store>(*this), key, {}, [this] { return now_ms; }};
  }

  std::unique_ptr<backup_source> source() {
    std::vector<archive> for_files;
    for_files.push_back(open());
    return source_in(open(), std::move(for_files));
  }

  std::vector<std::string> names_with(std::string_view text) const {
    std::vector<std::string> res;
    for (const auto& [name, body] : objects)
      if (name.find(text) != std::string::npos)
        res.push_back(name);
    return res;
  }

  struct store final : object_store {
    explicit store(fake_site& of) : site(of) {
      // nop
    }

    result<void> put(const std::string& name, std::string body) override {
      ++site.requests;
      const auto is_answered = !site.on_put || site.on_put(name, body);
      EXPECT_TRUE(site.objects.insert_or_assign(name, body).second
                  || name.starts_with("files/"))
        << name;
      ++site.uploads;
      ++site.now_ms;
      return is_answered ? result<void>{} : failure(fault::io, "timeout");
    }

    result<std::string> get(const std::string& name) override {
      ++site.requests;
      if (!site.objects.contains(name))
        return failure(fault::not_found, name);
      return site.objects[name];
    }

    result<void> list(const std::string& folder, const visitor& each) override {
      ++site.requests;
      for (const auto& [name, body] : site.objects)
        if (name.starts_with(folder))
          each(name, body.size());
      return {};
    }

    result<void> remove(const std::string& name) override {
      ++site.requests;
      site.objects.erase(name);
      return {};
    }

    fake_site& site;
  };
};

/// A node's disk and its uploads. Its data is a set of numbers: a batch adds
/// one as a digest, and a store lists them.
class fake_machine {
public:
  explicit fake_machine(fake_site& site, std::string uuid = "aa")
      : site_(site), uuid_(std::move(uuid)), archive_(site.open()) {
    // nop
  }

  /// Makes this machine a disk image of `x`.
  void copy_disk(const fake_machine& x) {
    std::filesystem::copy(x.dir_.path(), dir_.path(),
                          std::filesystem::copy_options::recursive);
    local.folder = {dir_.path(), x.local.folder.id()};
    local.bases = x.local.bases;
    numbers = x.numbers;
    durable_ = x.durable_;
  }

  void write(std::uint64_t number, bool has_file = false) {
    namespace log = backup_log;
    if (std::exchange(needs_segment_, false)) {
      durable_ = {local.folder.id(), durable_.segment + 1};
      append(as_bytes(log::segment_magic));
      append(log::frame_of(log::segment_header{local.folder.id(),
                                               durable_.segment,
                                               uuid_,
                                               0,
                                               {0},
                                               log::history_tally{},
                                               descent}));
    }
    log::batch x{.time_ms = ++site_.now_ms, .digests = {{0, 0, number}}};
    if (has_file) {
      const auto file = save_file(number, dir_ / "files");
      x.files.push_back({file.key, file.sum.bytes, file.sum.crc});
      files.insert(number);
    }
    append(log::frame_of(x));
    numbers.insert(number);
  }

  void back_up(bool is_partial = false) {
    const auto path = dir_ / std::to_string(++site_.now_ms);
    std::string text = " ";
    for (const auto x : numbers)
      text += std::to_string(x) + ' ';
    ASSERT_TRUE(append_to_file(copy_store_path(path), text));
    file_list_writer list{path};
    for (const auto x : files)
      ASSERT_TRUE(list.add(save_file(x, copy_files_path(path))));
    auto listed = *list.finish();
    listed.is_partial = is_partial;
    needs_segment_ = true;
    const auto segment = durable_.segment + 1;
    ASSERT_TRUE(seal_copy(path, site_.now_ms, [](auto, auto) { return true; },
                          listed, {local.folder.id(), segment}));
    local.bases.insert(local.bases.begin(),
                       {path, site_.now_ms, segment, is_partial, site_.now_ms});
  }

  /// Returns true if it continues a chain.
  bool start() {
    needs_segment_ = true;
    const auto all = *archive_.history();
    run_ = {uuid_, start_of_run(all, uuid_, ++site_.now_ms), random_id(),
            archive_.key_id()};
    EXPECT_TRUE(archive_.add(run_, settings_copy{}, {},
                             R"({"secrets":{},"configuration":{}})"));
    auto found = continued_chain(archive_, all, uuid_, local);
    const auto res = found.has_value();
    log_.emplace(res ? std::move(found->log) : new_chain(local).log);
    keeper.emplace(
      site_.open(),
      chain_identity{run_, 1, id_in(local.folder.id()), log_->chain()}, res);
    return res;
  }

  /// Does what the service does after the loss of a chain.
  void begin_next_chain() {
    log_.emplace(new_chain(local).log);
    keeper.emplace(
      site_.open(),
      chain_identity{run_, 1, id_in(local.folder.id()), log_->chain()}, false,
      std::set{keeper->state().damaged});
  }

  /// Ends the log as a stop of the node does.
  void stop() {
    namespace log = backup_log;
    append(log::frame_of(
      log::batch{.time_ms = ++site_.now_ms, .end = log::batch_end::stop}));
    EXPECT_TRUE(sync());
  }

  const log_tip& tip() const {
    return log_->tip();
  }

  /// Does all that is due, and returns the first error.
  result<void> sync() {
    durable_.complete_until_ms = site_.now_ms;
    do {
      const auto named = log_->upload(archive_, run_, durable_);
      if (!named)
        return named.error();
      for (const auto& x : *named)
        EXPECT_TRUE(*user_files(archive_, uuid_)
                       .upload(x.key, &*x.sum, {dir_ / "files"}));
    } while (log_->has_more());
    maintenance_facts facts{
      log_->tip(),
      local.bases.front(),
      pauses,
      {copy_files_path(local.bases[0].path), dir_ / "files"}};
    facts.clock = clock;
    facts.restored = restored;
    for (auto rounds = 0; keeper->is_due(facts); ++rounds) {
      if (auto done = keeper->run_round(facts); !done || rounds == 20)
        return done ? failure(fault::io, "the rounds do not end") : done;
      losses += (keeper->state().loss + keeper->state().damage).empty() ? 0 : 1;
    }
    return {};
  }

  static std::string key_of(std::uint64_t number) {
    return id_text(0) + id_text(1) + '/' + id_text(0) + id_text(2) + '/'
           + id_text(0) + id_text(number);
  }

private:
  static listed_file save_file(std::uint64_t number,
                               const std::string& folder) {
    const auto text = "file " + std::to_string(number);
    EXPECT_TRUE(append_to_file(folder + '/' + key_of(number), text));
    return {key_of(number), {text.size(), record::crc32c(as_bytes(text))}};
  }

  void append(byte_span x) {
    EXPECT_TRUE(
      append_to_file(local.folder.segment_path(durable_.segment), as_text(x)));
    durable_.bytes += x.size();
  }

  fake_site& site_;
  std::string uuid_;
  jindou::test::temp_folder dir_;
  archive archive_;
  run_id run_;
  log_progress durable_;
  bool needs_segment_ = true;
  std::optional<log_uploader> log_;

public:
  local_history local{{dir_.path(), id_text(random_id())}, {}};
  std::set<std::uint64_t> numbers;
  /// The numbers that have a file in use.
  std::set<std::uint64_t> files;
  bool pauses = false;
  /// The number of rounds that have found something lost or damaged.
  std::size_t losses = 0;
  clock_trust clock;
  backup_log::history_descent descent;
  backup_log::restore_note restored;
  std::optional<chain_keeper> keeper;
};

} // namespace jindou::storage::offsite
