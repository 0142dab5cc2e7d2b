// Works out which node each row of drawn logs names.
#pragma once

#include "app/checking/drawn/text/row.h"

namespace drawn {

bool same_node(const RowName& a, const RowName& b);

// In "Follower 2 1 1", the other rows show if the 2 belongs to the name. Errors: kInvalidArgument,
// if they do not.
Status take_numbers_of_names(Rows& rows);

// S3 becomes n3. Other rows take the free places in their order, and a remark says which.
// Errors: kInvalidArgument, for a node with two logs or with none.
Status order_by_name(Rows& rows, Remarks& remarks);

}  // namespace drawn
