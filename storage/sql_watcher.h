// A store can report the SQL statements that change its database.
#pragma once

#include <string>
#include <vector>

namespace storage {

struct Transaction {
  // With their values, in order. Statements that only read are left out.
  std::vector<std::string> statements;
  // False if the transaction failed. After an I/O error, the disk may have it all the same.
  bool committed = false;
};

class SqlWatcher {
 public:
  virtual ~SqlWatcher() = default;
  virtual void ran(Transaction transaction) = 0;
};

}  // namespace storage
